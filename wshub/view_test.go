package wshub

import (
	"strings"
	"testing"
)

func TestTurnsFrom(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		before, after string
		want          bool
	}{
		{"a b c", "a b c", false},
		{"a b c", "a b", false},
		{"b c", "b", false},
		{"a b c", "b c", true},
		{"a b", "a b c", true},
		{"a b", "a c", true},
	} {
		if got := turnsFrom("a", strings.Fields(c.before), strings.Fields(c.after)); got != c.want {
			t.Errorf("from %q to %q: %v", c.before, c.after, got)
		}
	}
}
