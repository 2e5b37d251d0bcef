package buckets

import (
	"slices"

	"pogod/storage"
)

// Name stands for one of the buckets that each queue has. Its number is not stored.
type Name uint8

// mostNames sizes a Set. Each name costs each queue a pointer.
const mostNames = 32

type declaration struct {
	name       string
	growsAtEnd bool
}

var declared []declaration

// Declare returns a new Name, for a variable of a package. It panics if another part has that bucket.
func Declare(name string) Name { return declare(declaration{name, false}) }

// DeclareGrowingAtEnd is Declare for a bucket in which most new keys follow the others.
func DeclareGrowingAtEnd(name string) Name { return declare(declaration{name, true}) }

func declare(d declaration) Name {
	if slices.Contains(Declared(), d.name) || len(declared) == mostNames {
		panic("the bucket " + d.name + " is declared twice, or there are more than mostNames")
	}
	declared = append(declared, d)
	return Name(len(declared) - 1)
}

// Declared lists the names of all buckets of a queue.
func Declared() (names []string) {
	for _, d := range declared {
		names = append(names, d.name)
	}
	return names
}

// String returns the name in the data file.
func (n Name) String() string { return declared[n].name }

// Open returns the bucket of the queue with that number.
func (n Name) Open(tx *storage.Tx, queue uint32) (*storage.Bucket, error) {
	return tx.Bucket(jobs, QueueKey(queue), []byte(declared[n].name))
}
