// Package compatibility guards what programs and stored data rely on. Its tests read the sources, and hold them against
// offered.txt, formats.txt and the pages that list names and codes.
package compatibility

import (
	"os"
	"testing"
)

// The tests name files by their paths in the repository.
func TestMain(m *testing.M) {
	if err := os.Chdir(".."); err != nil {
		panic(err)
	}
	m.Run()
}
