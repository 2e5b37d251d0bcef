package receipts

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Outboxes reads the outboxes and their receipts in a transaction. Nothing of them is in memory.
type Outboxes struct{ Tx *storage.Tx }

var (
	outboxesBucket     = buckets.Shared("outboxes")
	receiptsBucket     = buckets.Shared("receipts")
	receiptLinesBucket = buckets.Shared("receipt-lines")
	outboxSettingsKey  = []byte("outboxes")
)

// outboxSettings is what all outboxes share. Two names may stand for one table, so they share the round too.
type outboxSettings struct {
	round    uint64 // how often receipts were forgotten
	outboxes uint64

	rememberedRounds uint64 // the last ones, up to round
	rememberedKeys   uint64 // of those rounds; a key counts for each round that has it
}

// fields has the tags of the stored record. Append-only.
func (s *outboxSettings) fields() tagged.Fields {
	return tagged.Fields{1: &s.round, 2: &s.outboxes, 3: &s.rememberedRounds, 4: &s.rememberedKeys}
}

// Round returns the number for the pushes of rows that are read from now on.
func (bs Outboxes) Round() (uint64, error) {
	s, err := bs.settings()
	return s.round, err
}

// Find returns an outbox. One that does not exist has only its name.
func (bs Outboxes) Find(name string) (box Outbox, exists bool, err error) {
	box.Name = name
	v, err := outboxesBucket.Get(bs.Tx, []byte(name))
	if v == nil {
		return box, false, err
	}
	err = box.fields().Decode(v)
	return box, true, err
}

// All returns the outboxes by name.
func (bs Outboxes) All() ([]Outbox, error) { return bs.Page("", math.MaxInt) }

// Page returns at most so many outboxes by name, from a name on.
func (bs Outboxes) Page(from string, most int) (page []Outbox, err error) {
	b, err := bs.Tx.Bucket(outboxesBucket)
	if err != nil {
		return nil, err
	}

	c := b.Cursor()
	name, v, err := c.Seek([]byte(from))
	for ; err == nil && name != nil && len(page) < most; name, v, err = c.Next() {
		box := Outbox{Name: string(name)}
		if err := box.fields().Decode(v); err != nil {
			return nil, err
		}
		page = append(page, box)
	}
	return page, err
}

// OldReceipts returns the oldest receipts of an outbox, at most MaxRecords, up to the first that is younger than age.
func (bs Outboxes) OldReceipts(name string, now int64, age time.Duration) ([]Receipt, error) {
	return bs.oldest(name, func(r Receipt) bool { return apart(r.At, now) >= age })
}

// oldest returns the oldest receipts of an outbox, at most MaxRecords, up to the first that is not wanted.
func (bs Outboxes) oldest(name string, wanted func(Receipt) bool) (all []Receipt, err error) {
	lines, err := bs.Tx.Bucket(receiptLinesBucket)
	if err != nil {
		return nil, err
	}

	prefix, c := tagged.Item(nil, name), lines.Cursor()
	k, v, err := c.Seek(prefix)
	for ; err == nil && bytes.HasPrefix(k, prefix) && len(all) < command.MaxRecords; k, v, err = c.Next() {
		r := Receipt{Place: binary.BigEndian.Uint64(k[len(prefix):])}
		if err := r.fields().Decode(v); err != nil || !wanted(r) {
			return all, err
		}
		all = append(all, r)
	}
	return all, err
}

// fields has the tags of a receipt in its line. Append-only.
func (r *Receipt) fields() tagged.Fields { return tagged.Fields{1: &r.At, 2: &r.Key} }

// answerFields has the tags of what a receipt keeps of its push's answer. Append-only.
func answerFields(r *command.Result) tagged.Fields {
	return tagged.Fields{1: &r.Job.Millis, 2: &r.Job.Seq, 3: &r.Duplicate}
}

func lineKey(outbox string, r Receipt) []byte {
	return binary.BigEndian.AppendUint64(tagged.Item(nil, outbox), r.Place)
}

// receipt returns the answer to the push of a row.
func (bs Outboxes) receipt(key string) (answer command.Result, found bool, err error) {
	v, err := receiptsBucket.Get(bs.Tx, []byte(key))
	if v == nil {
		return answer, false, err
	}
	answer.Code = command.Accepted
	err = answerFields(&answer).Decode(v)
	return answer, true, err
}

func (bs Outboxes) addReceipt(outbox string, r Receipt, answer command.Result) error {
	return errors.Join(
		bs.Tx.Put(receiptsBucket, []byte(r.Key), answerFields(&answer).Append(nil)),
		bs.Tx.Put(receiptLinesBucket, lineKey(outbox, r), r.fields().Append(nil)))
}

func (bs Outboxes) deleteReceipts(outbox string, all []Receipt) (err error) {
	bs.Tx.Scattered(pagesOfKeys(len(all)))
	for _, r := range all {
		err = errors.Join(err, receiptsBucket.Delete(bs.Tx, []byte(r.Key)),
			receiptLinesBucket.Delete(bs.Tx, lineKey(outbox, r)))
	}
	return err
}

// pagesOfKeys estimates on how many pages the keys of neighbours in a line are. They begin with a time, so most of them
// share a page.
func pagesOfKeys(keys int) int { return 1 + keys/10 }

func (bs Outboxes) settings() (s outboxSettings, err error) {
	v, err := buckets.Settings.Get(bs.Tx, outboxSettingsKey)
	if err == nil {
		err = s.fields().Decode(v)
	}
	return s, err
}

func (bs Outboxes) putSettings(s outboxSettings) error {
	if s == (outboxSettings{}) {
		return buckets.Settings.Delete(bs.Tx, outboxSettingsKey)
	}
	return bs.Tx.Put(buckets.Settings, outboxSettingsKey, s.fields().Append(nil))
}

func (bs Outboxes) put(box *Outbox) error {
	return bs.Tx.Put(outboxesBucket, []byte(box.Name), box.fields().Append(nil))
}

func (bs Outboxes) delete(name string) error { return outboxesBucket.Delete(bs.Tx, []byte(name)) }

// Check compares the counts of outboxes, receipts and rounds with what is stored. It reads everything.
func (bs Outboxes) Check() error {
	var counted uint64
	all, errAll := bs.All()
	for i := range all {
		counted += all[i].Receipts
	}

	shared, errShared := bs.settings()
	stored, errStored := receiptsBucket.Count(bs.Tx)
	lined, errLined := receiptLinesBucket.Count(bs.Tx)
	if err := errors.Join(errAll, errShared, errStored, errLined); err != nil {
		return err
	}

	if shared.outboxes != uint64(len(all)) || stored != counted || lined != counted {
		return fmt.Errorf("%w: %d of %d outboxes count %d receipts, %d are stored, and %d are in lines",
			buckets.ErrInconsistent, len(all), shared.outboxes, counted, stored, lined)
	}
	return rounds{bs, &shared}.check()
}
