package parse

import (
	"strings"
	"testing"
)

func TestCheckName(t *testing.T) {
	t.Parallel()
	for name, good := range map[string]bool{
		"default": true, "größe": true, "a:b.c-d_e": true, strings.Repeat("q", 128): true, "\U0001F4E8": true,
		"": false, "a b": false, "a/b": false, "a\x00": false, "a\x7f": false, "a\u00a0b": false, "a\u0085": false,
		strings.Repeat("q", 129): false, "\xff": false, "\n": false,
	} {
		if err := CheckName(name); (err == nil) != good {
			t.Errorf("%q: %v", name, err)
		}
	}
}
