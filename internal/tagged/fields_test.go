package tagged

import (
	"errors"
	"reflect"
	"testing"
	"time"
)

type record struct {
	small  uint8
	medium uint32
	large  uint64
	signed int64
	flag   bool
	text   string
	raw    []byte
	wait   time.Duration
	waits  []time.Duration
}

func (r *record) fields() Fields {
	return Fields{
		1: &r.small, 2: &r.medium, 3: &r.large, 4: &r.signed, 5: &r.flag,
		6: &r.text, 7: &r.raw, 8: &r.wait, 39: &r.waits,
	}
}

func TestFieldsOfEachType(t *testing.T) {
	t.Parallel()
	full := record{1, 2, 3, -1, true, "t", []byte("r"), 9 * time.Millisecond, []time.Duration{0, time.Millisecond}}
	const encoded = "\x02\x01\x04\x02\x06\x03\x08\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01\x0a\x01" +
		"\x0d\x01t\x0f\x01r\x10\x09\x4f\x02\x00\x01"

	for want, r := range map[string]record{"": {}, encoded: full} {
		if got := r.fields().Append(nil); string(got) != want {
			t.Errorf("wrote %x, want %x", got, want)
		}
		var back record
		if err := back.fields().Decode([]byte(want)); err != nil || !reflect.DeepEqual(back, r) {
			t.Errorf("read %+v, %v; want %+v", back, err, r)
		}
	}
}

func TestFieldsAreStrict(t *testing.T) {
	t.Parallel()
	for name, bad := range map[string][]byte{
		"a tag in a gap":     Uint(nil, 9, 1),
		"a tag beyond all":   Uint(nil, uint64(len(Fields{})), 1),
		"bytes for a number": Bytes(nil, 1, "1"),
		"a number for bytes": Uint(nil, 6, 1),
	} {
		if err := new(record).fields().Decode(bad); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
