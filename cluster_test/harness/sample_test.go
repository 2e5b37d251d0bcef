package harness

import (
	"maps"
	"testing"
)

func TestASampleHasEachRowAndEachColumn(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{1, 1}, {9, 5}, {4, 5}, {3, 6}} {
		height, width := size[0], size[1]
		reached := map[[2]int]bool{}
		for seed := range uint64(200) {
			s := drawSample(seed, height, width)
			if again := drawSample(seed, height, width); !maps.Equal(s.cells, again.cells) {
				t.Fatalf("%v, seed %d: first %v, then %v", size, seed, s.cells, again.cells)
			}

			rows, columns := map[int]bool{}, map[int]bool{}
			for cell := range s.cells {
				rows[cell[0]] = true
				columns[cell[1]] = true
				reached[cell] = true
			}
			if len(rows) != height || len(columns) != width || len(s.cells) != max(height, width) {
				t.Fatalf("%v, seed %d: %v", size, seed, s.cells)
			}
		}
		if len(reached) != height*width {
			t.Errorf("%v: all seeds together reach only %d cells", size, len(reached))
		}
	}
}

func TestAllCellsRunWhenAskedFor(t *testing.T) {
	t.Setenv("POGOD_CELLS", "all")
	s := NewSample(t, 2, 2)
	if !s.Has(0, 0) || !s.Has(0, 1) || !s.Has(1, 0) || !s.Has(1, 1) {
		t.Errorf("only %v", s.cells)
	}
}
