// Package testseed gives random tests their seeds. These are fixed, so that a commit always meets the same cases,
// unless POGOD_SEED gives another one. The long run of the tests sets that variable.
package testseed

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
)

const variable = "POGOD_SEED"

// Or returns POGOD_SEED, or the fixed seed if that is not set. It panics if the variable is no number.
func Or(fixed uint64) uint64 {
	text := os.Getenv(variable)
	if text == "" {
		return fixed
	}

	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		panic(fmt.Sprintf("%s must be a number, not %q", variable, text))
	}
	return seed
}

// Series yields n consecutive seeds, from POGOD_SEED or from 0.
func Series(n int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		first := Or(0)
		for i := range uint64(n) {
			if !yield(first + i) {
				return
			}
		}
	}
}

// Rand returns a new source, for one goroutine. Sources with different streams give different numbers.
func Rand(stream uint64) *rand.Rand { return rand.New(rand.NewPCG(Or(1), stream)) }

var shared struct {
	mu     sync.Mutex // guards source
	source *rand.Rand
}

// N is rand.N for tests. All goroutines share its source, so the seed fixes the numbers, but not who gets which.
func N[Int ~int | ~int64](n Int) Int {
	shared.mu.Lock()
	defer shared.mu.Unlock()
	if shared.source == nil {
		shared.source = Rand(0)
	}
	return Int(shared.source.Int64N(int64(n)))
}
