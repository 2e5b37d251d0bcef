package harness

import (
	"flag"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
)

// Sample says which cells of a large table of tests run. A cell is a subtest, named after its row and its column.
type Sample struct {
	cells map[[2]int]bool // by row and column; nil: all of them
}

// NewSample chooses the fewest cells that have each row and each column, by a seed that it prints. The sample has all
// cells if POGOD_CELLS is "all". It also has all if -run names subtests, so that a cell that is asked for always runs.
func NewSample(t *testing.T, rows, columns int) Sample {
	t.Helper()
	if runsAllCells(t) {
		return Sample{}
	}

	s := drawSample(NewSeed(t), rows, columns)
	t.Logf("this seed chooses %d of %d cells; POGOD_CELLS=all runs all, and -run %s/ROW/COLUMN runs one",
		len(s.cells), rows*columns, t.Name())
	return s
}

func runsAllCells(t *testing.T) bool {
	t.Helper()
	asked := os.Getenv("POGOD_CELLS")
	if asked != "" && asked != "all" {
		t.Fatalf("POGOD_CELLS must be all or empty, not %q", asked)
	}
	return asked == "all" || strings.Contains(flag.Lookup("test.run").Value.String(), "/")
}

// Has reports whether a cell runs. Rows and columns count from 0.
func (s Sample) Has(row, column int) bool { return s.cells == nil || s.cells[[2]int{row, column}] }

// drawSample shuffles the rows and the columns, and pairs them. The shorter list begins again when it is used up.
func drawSample(seed uint64, rows, columns int) Sample {
	random := rand.New(rand.NewPCG(seed, 0))
	rowOrder := random.Perm(rows)
	columnOrder := random.Perm(columns)

	s := Sample{cells: map[[2]int]bool{}}
	for i := range max(rows, columns) {
		s.cells[[2]int{rowOrder[i%rows], columnOrder[i%columns]}] = true
	}
	return s
}
