package buckets

import (
	"fmt"

	"pogod/storage"
)

// Expected is what some buckets of a queue should hold, computed from its jobs. The zero value is empty.
type Expected struct{ entries map[entry]string }

type entry struct {
	in  Name
	key string
}

// Add expects an entry.
func (e *Expected) Add(in Name, key, value []byte) {
	if e.entries == nil {
		e.entries = map[entry]string{}
	}
	e.entries[entry{in, string(key)}] = string(value)
}

// Compare fails unless these buckets hold exactly the expected entries. Call it once.
func (e *Expected) Compare(tx *storage.Tx, s *Set, names ...Name) error {
	for _, in := range names {
		err := s.Walk(tx, in, nil, func(k, v []byte) (bool, error) {
			if want, ok := e.entries[entry{in, string(k)}]; !ok || want != string(v) {
				return false, fmt.Errorf("%w: %s has %x = %x for no job", ErrInconsistent, in, k, v)
			}
			delete(e.entries, entry{in, string(k)})
			return true, nil
		})
		if err != nil {
			return err
		}
	}

	if len(e.entries) > 0 {
		return fmt.Errorf("%w: %s lack %d entries", ErrInconsistent, names, len(e.entries))
	}
	return nil
}
