package queue

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
)

// deadLetter reports a failed job to a queue.
type deadLetter struct {
	queue    string
	payload  []byte
	isNotice bool // the job's own worker needs it; see needsNotice
}

// pushDeadLetters pushes the dead letters of a command. It runs at the end of the command, because a push
// may create a queue while a Tick walks over all queues.
//
// max_payload_bytes does not apply, because a dead letter is longer than the payload that it holds. A dead letter is
// dropped if its queue has no room for it, or accepts no pushes. The failed job itself is kept anyway.
//
// Dead letters do not count against the entry's budget. An entry that fails many jobs writes twice as much
// with them, and seven times as much for payloads of control characters.
func (s *State) pushDeadLetters(env *Env) error {
	letters := s.deadLetters
	s.deadLetters = nil
	for _, letter := range letters {
		switch q := s.open(letter.queue, env.Now); {
		case q == nil:
		case !s.hasRoomFor(env, q, letter):
			q.counters.DroppedFull++
		default:
			if err := q.enter(env, letter.asJob(), 0); err != nil {
				return err
			}
		}
	}
	return nil
}

// hasRoomFor ignores the caps that a queue shares with all others: they are meant for pushers, who can react.
func (s *State) hasRoomFor(env *Env, q *queueState, letter deadLetter) bool {
	caps := Definition{MaxMessages: q.def.MaxMessages, MaxBytes: q.def.MaxBytes}
	if env.Features.Follows(command.DeadLettersPassCaps) {
		hasNoCap := letter.isNotice || q.def.Source == FromNeed
		if hasNoCap || caps.MaxMessages == s.defaults.MaxMessages {
			caps.MaxMessages = 0
		}
		if hasNoCap || caps.MaxBytes == s.defaults.MaxBytes {
			caps.MaxBytes = 0
		}
	}
	return !caps.full(&q.gauges, 1, len(letter.payload))
}

// asJob puts a notice before the backlog, because the failed job may hold a lock until then.
func (letter deadLetter) asJob() *Job {
	j := &Job{Payload: letter.payload, isDeadLetter: true}
	if letter.isNotice {
		j.options = &command.Options{Priority: command.Some(command.MaxPriority)}
	}
	return j
}

var (
	// laravelChild is in the payload of a child whose package for Laravel knows such dead letters.
	laravelChild = []byte(`"pogodChild":"notify"`)
	// laravelJob has the members by which a payload is known to be Laravel's.
	laravelJob = [][]byte{[]byte(`"displayName":`), []byte(`"maxTries":`), []byte(`"maxExceptions":`)}
)

// reportFailure notes the dead letter of a job that has failed, if it gets one. It never gets two, so that a worker of
// both queues hears of the failure once.
func (s *State) reportFailure(env *Env, q *queueState, j *Job, asChild ChildState) {
	isRecalled := asChild != ChildFailed
	if j.isDeadLetter || isRecalled && !env.Features.Follows(command.RecallsAreFailures) {
		return
	}

	to, needsNotice := cmp.Or(q.def.FailedTo, q.name), j.needsNotice(env, isRecalled)
	if to != q.name || needsNotice {
		isNotice := needsNotice && env.Features.Follows(command.DeadLettersPassCaps)
		s.deadLetters = append(s.deadLetters, deadLetter{to, deadLetterOf(q.name, j), isNotice})
	}
}

// needsNotice reports whether a failed job's worker must be told of an end that it has not seen. Other workers would
// mistake the notice for a job, so a push must ask for it. Jobs of Laravel from before that option are known by their
// payloads.
func (j *Job) needsNotice(env *Env, isRecalled bool) bool {
	if j.Options().FailureNotice || env.Features.Follows(command.LaravelJobsKnown) && isLaravels(j.Payload) {
		return isRecalled || len(j.History) == 0 || j.History[len(j.History)-1].Outcome != Failed
	}
	return isRecalled && bytes.Contains(j.Payload, laravelChild) ||
		env.Features.Follows(command.RemoteCrashesTold) && j.crashedUnderSupervisorAt(env.Now) && isLaravels(j.Payload)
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
