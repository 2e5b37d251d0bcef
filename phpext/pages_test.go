//go:build php

package phpext

import (
	"fmt"
	"strings"
	"testing"
)

// What the pages are told of names with bytes that PHP would not take for the same.
func TestPassedHeaders(t *testing.T) {
	plain := map[string][]string{"Accept": {"a"}}
	if got := passed(plain); len(got) != 1 || &got["Accept"][0] != &plain["Accept"][0] {
		t.Errorf("%v", got)
	}
	mixed := map[string][]string{"Accept": {"a"}, "X_Real": {"evil"}, "Proxy": {"evil"}, "X-Real": {"b"}}
	if got := fmt.Sprint(passed(mixed)); strings.Contains(got, "evil") || got != "map[Accept:[a] X-Real:[b]]" {
		t.Error(got)
	}
	if len(mixed) != 4 {
		t.Errorf("the client's request was changed: %v", mixed)
	}
}
