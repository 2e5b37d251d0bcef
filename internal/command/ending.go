package command

import "pogod/internal/tagged"

// Ending counts the commands of a well-formed batch that settle a delivery of a queue.
func Ending(batch []byte, queue string) (n uint64) {
	b, err := DecodeBatch(batch)
	for rest := b.Commands; err == nil && len(rest) > 0; {
		op := Op(rest[0])
		var fields []byte
		fields, rest, err = cut(rest[1:])
		if !op.Settles() {
			continue
		}

		r := tagged.Read(fields)
		for tag := range r.Tags() {
			if tag == tagQueue && string(r.Bytes()) == queue {
				n++
			}
		}
	}
	return n
}

// CountOf counts encoded commands, up to the first that is cut short.
func CountOf(commands []byte) (n int) {
	for ; len(commands) > 0; n++ {
		_, commands, _ = cut(commands[1:])
	}
	return n
}
