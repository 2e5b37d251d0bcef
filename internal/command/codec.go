package command

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"slices"

	"pogod/internal/tagged"
)

// The tags of a command's fields. Append-only.
const (
	tagQueue       = 1
	tagMillis      = 2
	tagSeq         = 3
	tagLease       = 4
	tagPayload     = 5
	tagDelay       = 6
	tagReason      = 7
	tagCause       = 8
	tagSession     = 9
	tagNode        = 10
	tagNumber      = 11
	tagWorker      = 12
	tagCount       = 13
	tagHash        = 14
	tagDefinitions = 15
	tagTooLarge    = 16
	tagShutdown    = 17
	tagBackend     = 18
	tagOutput      = 20
	tagFrom        = 21
	tagTo          = 22
	tagTime        = 24
	tagOptions     = 25
	tagItems       = 26
	tagStates      = 27
	tagTag         = 28
	tagText        = 29
	tagOrigin      = 30
	tagEach        = 31
	tagKey         = 32
	tagFlags       = 33
	tagHolds       = 34
	tagStep        = 35
	tagPushes      = 36
	tagFromStart   = 37
	tagOutbox      = 38
	tagAfter       = 39
	tagProgress    = 40
	tagResult      = 41
	tagSparesWaits = 42
	tagRenews      = 43
	tagLock        = 44
	tagVersion     = 45
)

// tagsOf returns the tags of well-formed fields.
func tagsOf(fields []byte) (m Set) {
	r := tagged.Read(fields)
	for tag := range r.Tags() {
		m |= 1 << tag
	}
	return m
}

// Append appends the encoded command to b, and copies its fields. It fails with ErrTooLarge, or
// with ErrMalformed for a command that Decode would refuse: in the log, such a command would stop
// every node. After a failure b is unchanged.
func (c *Command) Append(b []byte) ([]byte, error) {
	err := cmp.Or(
		checkOptions(c.Options), checkItems(c.Items), checkOrigin(len(c.Origin)), checkEach(c.Each),
		checkPushes(c.Pushes), checkLock(c.Lock))
	if err != nil {
		return b, err
	}

	start := len(b)
	// The length comes before the fields. Most payloads need two bytes for it, and then need not move.
	b = append(b, byte(c.Op), 0, 0)
	at := len(b)

	b = tagged.Bytes(b, tagQueue, c.Queue)
	b = tagged.Uint(b, tagMillis, uint64(c.Job.Millis))
	b = tagged.Uint(b, tagSeq, c.Job.Seq)
	b = tagged.Uint(b, tagLease, c.Lease)
	b = tagged.Bytes(b, tagPayload, c.Payload)
	b = tagged.Uint(b, tagDelay, c.Delay)
	b = tagged.Bytes(b, tagReason, c.Reason)
	b = tagged.Uint(b, tagCause, uint64(c.Cause))

	b = tagged.Uint(b, tagSession, c.Session)
	b = tagged.Bytes(b, tagNode, c.Node)
	b = tagged.Uint(b, tagNumber, c.Number)
	b = tagged.Bytes(b, tagWorker, c.Worker)
	b = tagged.Uint(b, tagCount, c.Count)
	b = tagged.Bytes(b, tagHash, c.Hash)
	b = tagged.Bytes(b, tagDefinitions, c.Definitions)
	b = tagged.Uint(b, tagTooLarge, c.TooLarge)
	b = tagged.Uint(b, tagShutdown, c.Shutdown)
	b = tagged.Uint(b, tagBackend, c.Backend)
	b = tagged.Bytes(b, tagOutput, c.Output)
	b = tagged.Uint(b, tagFrom, c.From)
	b = tagged.Uint(b, tagTo, c.To)
	b = tagged.Uint(b, tagTime, uint64(c.Time))

	b = tagged.Bytes(b, tagOptions, c.Options)
	b = tagged.Bytes(b, tagItems, c.Items)
	b = tagged.Uint(b, tagStates, c.States)
	b = tagged.Bytes(b, tagTag, c.Tag)
	b = tagged.Bytes(b, tagText, c.Text)
	b = tagged.Bytes(b, tagOrigin, c.Origin)
	b = tagged.Bytes(b, tagEach, c.Each)
	b = tagged.Bytes(b, tagKey, c.Key)
	b = tagged.Uint(b, tagFlags, uint64(c.Flags))
	b = tagged.Uint(b, tagHolds, uint64(c.Holds))
	b = tagged.Bytes(b, tagStep, c.Step)
	b = tagged.Bytes(b, tagPushes, c.Pushes)
	b = tagged.Bool(b, tagFromStart, c.FromStart)
	b = tagged.Bytes(b, tagOutbox, c.Outbox)
	b = tagged.Bytes(b, tagAfter, c.After)
	b = tagged.Bytes(b, tagProgress, c.Progress)
	b = tagged.Bytes(b, tagResult, c.Result)
	b = tagged.Bool(b, tagSparesWaits, c.SparesWaits)
	b = tagged.Bool(b, tagRenews, c.Renews)
	b = tagged.Bytes(b, tagLock, c.Lock)
	b = tagged.Bytes(b, tagVersion, c.Version)

	may := &known[c.Op]
	if may.name == "" || tagsOf(b[at:])&^may.fields != 0 || c.Job.Millis < 0 ||
		c.Time < 0 || c.Delay > math.MaxInt64 || c.Cause > lastCause || c.Flags > allFlags || c.Holds > HoldsQueue {
		return b[:start], fmt.Errorf("%w: command %d with a field or a value that it may not have", ErrMalformed, c.Op)
	}
	n := len(b) - at
	if n > MaxCommand {
		return b[:start], ErrTooLarge
	}

	var length [binary.MaxVarintLen32]byte
	k := binary.PutUvarint(length[:], uint64(n))
	return slices.Replace(b, start+1, at, length[:k]...), nil
}

// Decode overwrites c with the first command in b, and returns the rest of b. Byte fields alias b.
func (c *Command) Decode(b []byte) (rest []byte, err error) {
	*c = Command{}
	c.Op, rest, err = read(b, c)
	return rest, err
}

// read checks the first command of b, sets its fields in into unless that is nil, and returns what follows. Checking
// a good command without options allocates nothing.
func read(b []byte, into *Command) (op Op, rest []byte, err error) {
	if len(b) == 0 {
		return 0, nil, ErrMalformed
	}
	if op = Op(b[0]); known[op].name == "" {
		return op, nil, fmt.Errorf("%w: command %d", ErrUnknown, op)
	}
	fields, rest, err := cut(b[1:])
	if err != nil {
		return op, nil, err
	}

	r := tagged.Read(fields)
	for tag := range r.Tags() {
		if err := op.admits(tag, &r); err != nil {
			return op, nil, err
		}
		if into != nil {
			into.set(tag, &r)
		}
	}

	if r.Err() != nil {
		return op, nil, fmt.Errorf("%w: %w", ErrMalformed, r.Err())
	}
	return op, rest, nil
}

// admits checks that a command may have r's current field, and that its value is valid.
func (o Op) admits(tag uint64, r *tagged.Reader) error {
	switch {
	case tag > 63 || known[o].fields&(1<<tag) == 0:
		return fmt.Errorf("%w: field %d of command %d", ErrUnknown, tag, o)
	case tag == tagOptions:
		return checkOptions(r.Bytes())
	case tag == tagItems:
		return checkItems(r.Bytes())
	case tag == tagOrigin:
		return checkOrigin(len(r.Bytes()))
	case tag == tagEach:
		return checkEach(r.Bytes())
	case tag == tagPushes:
		return checkPushes(r.Bytes())
	case tag == tagLock:
		return checkLock(r.Bytes())
	case texts&(1<<tag) != 0:
		r.Bytes() // sets r's error if the field is a number
	case r.Uint() > greatest[tag]:
		return fmt.Errorf("%w: field %d of command %d is out of range", ErrMalformed, tag, o)
	}
	return nil
}

// texts are the tags of the fields that are bytes; the others are numbers.
var texts = bits(tagQueue, tagPayload, tagReason, tagNode, tagWorker, tagHash, tagDefinitions, tagOutput,
	tagTag, tagText, tagKey, tagStep, tagOutbox, tagAfter, tagProgress, tagResult, tagVersion)

// greatest is the greatest value of a number, by its tag.
var greatest = func() (most [64]uint64) {
	for tag := range most {
		most[tag] = math.MaxUint64
	}
	most[tagMillis], most[tagTime], most[tagDelay] = math.MaxInt64, math.MaxInt64, math.MaxInt64
	most[tagCause], most[tagFlags], most[tagHolds] = uint64(lastCause), uint64(allFlags), uint64(HoldsQueue)
	most[tagFromStart] = 1
	most[tagSparesWaits] = 1
	most[tagRenews] = 1
	return most
}()

// set stores r's current field, which admits has accepted.
func (c *Command) set(tag uint64, r *tagged.Reader) {
	switch tag {
	case tagQueue:
		c.Queue = string(r.Bytes())
	case tagMillis:
		c.Job.Millis = int64(r.Uint())
	case tagSeq:
		c.Job.Seq = r.Uint()
	case tagLease:
		c.Lease = r.Uint()
	case tagPayload:
		c.Payload = r.Bytes()
	case tagDelay:
		c.Delay = r.Uint()
	case tagReason:
		c.Reason = string(r.Bytes())
	case tagCause:
		c.Cause = Cause(r.Uint())
	case tagSession:
		c.Session = r.Uint()

	case tagNode:
		c.Node = string(r.Bytes())
	case tagNumber:
		c.Number = r.Uint()
	case tagWorker:
		c.Worker = string(r.Bytes())
	case tagCount:
		c.Count = r.Uint()

	case tagHash:
		c.Hash = string(r.Bytes())
	case tagDefinitions:
		c.Definitions = r.Bytes()
	case tagTooLarge:
		c.TooLarge = r.Uint()
	case tagShutdown:
		c.Shutdown = r.Uint()
	case tagBackend:
		c.Backend = r.Uint()

	case tagOutput:
		c.Output = string(r.Bytes())
	case tagFrom:
		c.From = r.Uint()
	case tagTo:
		c.To = r.Uint()
	case tagTime:
		c.Time = int64(r.Uint())

	case tagOptions:
		c.Options = r.Bytes()
	case tagItems:
		c.Items = r.Bytes()
	case tagStates:
		c.States = r.Uint()
	case tagTag:
		c.Tag = string(r.Bytes())
	case tagText:
		c.Text = string(r.Bytes())
	case tagOrigin:
		c.Origin = string(r.Bytes())
	case tagEach:
		c.Each = r.Bytes()
	case tagKey:
		c.Key = string(r.Bytes())
	case tagFlags:
		c.Flags = Flags(r.Uint())
	case tagHolds:
		c.Holds = Holds(r.Uint())

	case tagStep:
		c.Step = string(r.Bytes())
	case tagPushes:
		c.Pushes = r.Bytes()
	case tagLock:
		c.Lock = r.Bytes()
	case tagSparesWaits:
		c.SparesWaits = r.Uint() == 1
	case tagRenews:
		c.Renews = r.Uint() == 1
	case tagFromStart:
		c.FromStart = r.Uint() == 1
	case tagOutbox:
		c.Outbox = string(r.Bytes())
	case tagAfter:
		c.After = string(r.Bytes())
	case tagProgress:
		c.Progress = string(r.Bytes())
	case tagResult:
		c.Result = r.Bytes()
	case tagVersion:
		c.Version = string(r.Bytes())
	}
}

// cut reads a length from b, and returns that many bytes and the rest.
func cut(b []byte) (head, rest []byte, err error) {
	n, k := binary.Uvarint(b)
	if k <= 0 || n > uint64(len(b)-k) {
		return nil, nil, fmt.Errorf("%w: cut short", ErrMalformed)
	}
	return b[k : k+int(n)], b[k+int(n):], nil
}

func checkItems(list []byte) error {
	if n, ok := tagged.Count(list); !ok || n > MaxRecords {
		return fmt.Errorf("%w: a list that is cut short, or has over %d items", ErrMalformed, MaxRecords)
	}
	return nil
}
