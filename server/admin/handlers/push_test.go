package handlers

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
)

func TestPushWithTooManyValues(t *testing.T) {
	t.Parallel()
	for what, options := range map[string]string{
		"keys":    strings.Repeat(`"k":1,`, maxValues) + `"k":1`,
		"a list":  `"tags":[` + strings.Repeat(`1,`, maxValues) + `1]`,
		"nesting": `"tags":` + strings.Repeat("[", maxValues) + strings.Repeat("]", maxValues),
	} {
		_, err := readJob([]byte(`{"payload":"\\",` + options + `}`))
		if err == nil || !strings.HasPrefix(err.Error(), "the body has more than 20000 keys and values") {
			t.Errorf("%s: %v", what, err)
		}
	}

	// The payload's own JSON does not count, and the longest lists fit.
	want := strings.Repeat(`{"k":["\\",1]},`, maxValues)
	body, _ := json.Marshal(map[string]any{
		"payload": want, "tags": slices.Repeat([]string{"t"}, command.MaxTags),
		"backoff": make([]int, command.MaxBackoffs),
	})
	if got, err := readJob(body); err != nil || string(got.payload) != want {
		t.Errorf("%d bytes, %v", len(got.payload), err)
	}
}
