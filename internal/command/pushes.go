package command

import "fmt"

// A KeepStep carries the pushes of its step as commands of their own, one after the other.

// DecodePushes reads Command.Pushes. It fails with ErrMalformed for any command but Push and PushMany, for one with
// a lock, and for more than MaxRecords jobs in all. Their byte fields alias b.
func DecodePushes(b []byte) (all []Command, err error) {
	for jobs := 0; len(b) > 0; {
		if op := Op(b[0]); op != Push && op != PushMany { // before it is read, so that nothing nests deeper
			return nil, fmt.Errorf("%w: command %d among the pushes of a step", ErrMalformed, op)
		}

		var push Command
		b, err = push.Decode(b)
		if err != nil {
			return nil, err
		}
		if len(push.Lock) > 0 {
			return nil, fmt.Errorf("%w: a lock among the pushes of a step", ErrMalformed)
		}
		all = append(all, push)

		jobs += push.Jobs()
		if jobs > MaxRecords {
			return nil, fmt.Errorf("%w: a step that pushes over %d jobs", ErrMalformed, MaxRecords)
		}
	}
	return all, nil
}

func checkPushes(b []byte) error {
	if len(b) == 0 {
		return nil
	}
	_, err := DecodePushes(b)
	return err
}

// recordsOf is Records for the pushes of a step.
func recordsOf(pushes []byte) (n int) {
	all, _ := DecodePushes(pushes) // Append refuses a list that is malformed
	for i := range all {
		n += all[i].Records()
	}
	return n
}

// FirstPush returns the first push that a KeepStep carries, or nil.
func (c *Command) FirstPush() *Command {
	if len(c.Pushes) == 0 {
		return nil
	}
	first := &Command{}
	if _, err := first.Decode(c.Pushes); err != nil {
		return nil
	}
	return first
}
