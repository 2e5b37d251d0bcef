package queue

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
)

// deadLetter reports a failed job to the queue that failed_to names.
type deadLetter struct {
	queue   string
	payload []byte
}

// pushDeadLetters pushes the dead letters of a command. It runs at the end of the command, because a push
// may create a queue while a Tick walks over all queues.
//
// max_payload_bytes does not apply, because a dead letter is longer than the payload that it holds. A dead letter is
// dropped if its queue is full or accepts no pushes. The failed job itself is kept anyway.
//
// Dead letters do not count against the entry's budget. An entry that fails many jobs writes twice as much
// with them, and seven times as much for payloads of control characters.
func (s *State) pushDeadLetters(env *Env) error {
	letters := s.deadLetters
	s.deadLetters = nil
	for _, letter := range letters {
		switch q := s.open(letter.queue, env.Now); {
		case q == nil:
		case q.def.full(&q.gauges, 1, len(letter.payload)):
			q.counters.DroppedFull++
		default:
			if err := q.enter(env, &Job{Payload: letter.payload, isDeadLetter: true}, 0); err != nil {
				return err
			}
		}
	}
	return nil
}

var (
	// laravelChild is in the payload of a child whose package for Laravel knows such dead letters.
	laravelChild = []byte(`"pogodChild":"notify"`)
	// laravelJob has the members by which a payload is known to be Laravel's.
	laravelJob = [][]byte{[]byte(`"displayName":`), []byte(`"maxTries":`), []byte(`"maxExceptions":`)}
)

// deadLetterQueue returns the queue that is told of a job's failure, or "".
//
// Laravel fails its jobs itself, so remote workers have no failed_to. But no worker sees the end of a child that its
// parent's time-out fails, nor the last crash that a supervisor reports. Laravel's workers take a dead letter in any
// queue, which other workers would mistake for a job.
func deadLetterQueue(env *Env, q *queueState, j *Job, asChild ChildState) string {
	isRecalled := asChild != ChildFailed
	switch to := q.def.FailedTo; {
	case j.isDeadLetter, isRecalled && !env.Features.Follows(command.RecallsAreFailures):
		return ""
	case to != "" && to != q.name:
		return to
	case isRecalled && bytes.Contains(j.Payload, laravelChild),
		env.Features.Follows(command.RemoteCrashesTold) && j.crashedUnderSupervisorAt(env.Now) && isLaravels(j.Payload):
		return q.name
	}
	return ""
}

// ofSupervisor is in the name that a supervisor gives to a process.
const ofSupervisor = "/work-"

func (j *Job) crashedUnderSupervisorAt(now int64) bool {
	if len(j.History) == 0 {
		return false
	}
	last := j.History[len(j.History)-1]
	name, isRemote := RemoteName(last.Worker)
	return isRemote && strings.Contains(name, ofSupervisor) && last.Outcome == Crashed && last.EndedAt == now
}

func isLaravels(payload []byte) bool {
	return !slices.ContainsFunc(laravelJob, func(member []byte) bool { return !bytes.Contains(payload, member) })
}

// deadLetterOf returns the payload of the dead letter of a failed job. It is part of the state, so it is
// written by hand: the bytes of encoding/json change between versions of Go.
func deadLetterOf(queue string, j *Job) []byte {
	failedAt := time.UnixMilli(j.EndedAt).UTC().Format(timeLayout)
	b := fmt.Appendf(nil, `{"id":"%s","original_id":"%s","queue":`, j.ID, j.FirstID())
	b = appendQuoted(b, queue)
	b = appendQuoted(append(b, `,"reason":`...), j.Reason)
	b = fmt.Appendf(b, `,"attempts":%d,"failed_at":"%s","tags":[`, j.Attempts, failedAt)
	for i, tag := range j.Options().Tags {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendQuoted(b, tag)
	}
	b = append(b, ']')
	if j.Group() != "" {
		b = appendQuoted(append(b, `,"group":`...), j.Group())
	}
	b = append(b, `,"payload":`...)

	if len(j.Payload) > maxDeadPayload {
		return append(b, "null}"...)
	}
	return append(appendQuoted(b, j.Payload), '}')
}

const (
	timeLayout = "2006-01-02T15:04:05.000Z" // RFC 3339

	// maxDeadPayload is the largest payload that a dead letter holds. It is quoted twice on its way to a
	// worker, which can turn one byte into seven, and must stay under queuejson.MaxQuoted.
	maxDeadPayload = 2 << 20
)

// appendQuoted appends text, which is UTF-8, as a JSON string.
func appendQuoted[T string | []byte](b []byte, text T) []byte {
	const hex = "0123456789abcdef"
	b = append(slices.Grow(b, len(text)+3), '"')
	for i := range len(text) {
		switch c := text[i]; {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case c < ' ':
			b = append(b, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
		default:
			b = append(b, c)
		}
	}
	return append(b, '"')
}
