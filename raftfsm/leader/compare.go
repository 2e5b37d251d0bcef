package leader

import "pogod/internal/command"

// Compare has every member hash its state at one entry, and returns that entry.
func (l *Leader) Compare() (entry uint64, err error) {
	o, err := l.entryWith(&command.Command{Op: command.Compare})
	if err != nil {
		return 0, err
	}
	return o.Index, nil
}

// Compared replicates the result of a comparison, and returns when it is applied here.
func (l *Leader) Compared(result []byte) error {
	_, err := l.command(&command.Command{Op: command.Compared, Payload: result})
	return err
}
