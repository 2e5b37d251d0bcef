package queue

import (
	"fmt"
	"slices"
)

// notice reports a failed job to the queue that failed_to names.
type notice struct {
	queue   string
	payload []byte
}

// pushNotices pushes the notices of a command. It runs at the end of the command, because a push
// may create a queue while a Tick walks over all queues.
//
// max_payload_bytes does not apply, because a notice is longer than the payload that it holds. A notice is
// dropped if its queue is full or accepts no pushes. The failed job itself is kept anyway.
//
// Notices do not count against the entry's budget. An entry that fails many jobs writes twice as much
// with them, and seven times as much for payloads of control characters.
func (s *State) pushNotices(env *Env) error {
	notices := s.notices
	s.notices = nil
	for _, n := range notices {
		switch q := s.open(n.queue, env.Now); {
		case q == nil:
		case q.full(1, len(n.payload)):
			q.counters.DroppedFull++
			q.dirty = true
		default:
			if err := q.enter(env, &Job{Payload: n.payload, notice: true}, 0); err != nil {
				return err
			}
		}
	}
	return nil
}

// noticeOf returns the payload of the notice of a failed job. It is part of the state, so it is
// written by hand: the bytes of encoding/json change between versions of Go.
func noticeOf(queue string, j *Job) []byte {
	b := fmt.Appendf(nil, `{"id":"%s","original_id":"%s","queue":`, j.ID, j.FirstID())
	b = appendQuoted(b, queue)
	b = appendQuoted(append(b, `,"reason":`...), j.Reason)
	b = fmt.Appendf(b, `,"attempts":%d,"failed_at":"%s","tags":[`, j.Attempts, utc(j.EndedAt).Format(timeLayout))
	for i, tag := range j.Options().Tags {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendQuoted(b, tag)
	}
	if b = append(b, ']'); j.Group() != "" {
		b = appendQuoted(append(b, `,"group":`...), j.Group())
	}
	b = append(b, `,"payload":`...)

	if len(j.Payload) > maxNoticed {
		return append(b, "null}"...)
	}
	return append(appendQuoted(b, j.Payload), '}')
}

const (
	timeLayout = "2006-01-02T15:04:05.000Z" // RFC 3339

	// maxNoticed is the largest payload that a notice holds. It is quoted twice on its way to a
	// worker, which can turn one byte into seven, and must stay under maxQuoted.
	maxNoticed = 2 << 20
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
