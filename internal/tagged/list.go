package tagged

import (
	"encoding/binary"
	"time"
)

// Item appends an item to a list: its length as a uvarint, then its bytes.
func Item[T ~[]byte | ~string](list []byte, item T) []byte {
	return append(binary.AppendUvarint(list, uint64(len(item))), item...)
}

// Each calls f with the items of a list, which alias it. It returns f's first error, or
// ErrMalformed for a list that is cut short.
func Each(list []byte, f func(item []byte) error) error {
	for len(list) > 0 {
		n, k := binary.Uvarint(list)
		if k <= 0 || n > uint64(len(list)-k) {
			return ErrMalformed
		}
		if err := f(list[k : k+int(n)]); err != nil {
			return err
		}
		list = list[k+int(n):]
	}
	return nil
}

// Count returns how many items a list has; ok is false when it is cut short.
func Count(list []byte) (n int, ok bool) {
	err := Each(list, func([]byte) error { n++; return nil })
	return n, err == nil
}

// Durations appends a field of durations, each a uvarint of whole milliseconds.
func Durations(b []byte, tag uint64, all []time.Duration) []byte {
	var list []byte
	for _, d := range all {
		list = binary.AppendUvarint(list, uint64(d.Milliseconds()))
	}
	return Bytes(b, tag, list)
}

// Durations returns the value of the field that Tags moved to.
func (r *Reader) Durations() (all []time.Duration) {
	for list := r.Bytes(); len(list) > 0; {
		millis, n := binary.Uvarint(list)
		if n <= 0 {
			r.fail()
			return nil
		}
		all, list = append(all, time.Duration(millis)*time.Millisecond), list[n:]
	}
	return all
}
