package lists

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestMap(t *testing.T) {
	t.Parallel()
	if got := Map([]int{1, 2}, strconv.Itoa); !slices.Equal(got, []string{"1", "2"}) {
		t.Error(got)
	}
	if Map(nil, strconv.Itoa) == nil {
		t.Error("an empty list is nil")
	}
}

func TestAbridge(t *testing.T) {
	t.Parallel()
	for names, want := range map[string]string{
		"":            "",
		"a b c d e":   "a, b, c, d, e",
		"a b c d e f": "a, b, c, d, e and 1 more",
	} {
		if got := Abridge(strings.Fields(names)); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
