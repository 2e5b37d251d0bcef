package tagged

import "time"

// Fields describes a record once, for encoding and decoding: at each tag it points to the variable that holds the
// field. That variable is a uint8, uint32, uint64, int64, bool, string, []byte, time.Duration or []time.Duration.
// Durations count in whole milliseconds. Fields is an array, so creating one allocates nothing.
//
// Records that are written for each job or command do not use it, because plain calls are faster.
type Fields [48]any

const badField = "tagged: a field of a type that Fields does not know"

// Append appends the record to b.
func (f Fields) Append(b []byte) []byte {
	for tag := range uint64(len(f)) {
		switch v := f[tag].(type) {
		case nil:
		case *uint8:
			b = Uint(b, tag, uint64(*v))
		case *uint32:
			b = Uint(b, tag, uint64(*v))
		case *uint64:
			b = Uint(b, tag, *v)
		case *int64:
			b = Uint(b, tag, uint64(*v))
		case *bool:
			b = Bool(b, tag, *v)

		case *string:
			b = Bytes(b, tag, *v)
		case *[]byte:
			b = Bytes(b, tag, *v)
		case *time.Duration:
			b = Uint(b, tag, uint64(v.Milliseconds()))
		case *[]time.Duration:
			b = Durations(b, tag, *v)
		default:
			panic(badField)
		}
	}
	return b
}

// Decode sets the fields that p has, and leaves the others. A []byte aliases p. It fails with ErrMalformed, also for a
// tag that the record does not have.
func (f Fields) Decode(p []byte) error {
	r := Read(p)
	for tag := range r.Tags() {
		if tag >= uint64(len(f)) || f[tag] == nil {
			r.Unknown(tag)
			break
		}

		switch v := f[tag].(type) {
		case *uint8:
			*v = uint8(r.Uint())
		case *uint32:
			*v = uint32(r.Uint())
		case *uint64:
			*v = r.Uint()
		case *int64:
			*v = int64(r.Uint())
		case *bool:
			*v = r.Uint() == 1

		case *string:
			*v = string(r.Bytes())
		case *[]byte:
			*v = r.Bytes()
		case *time.Duration:
			*v = time.Duration(r.Uint()) * time.Millisecond
		case *[]time.Duration:
			*v = r.Durations()
		default:
			panic(badField)
		}
	}
	return r.Err()
}
