package jobs

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/attached"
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

func TestAttachedPayloadsTakeThePlacesOfNull(t *testing.T) {
	t.Parallel()
	got, err := readJobs(attached.Join([]byte(`{"payloads":[null,"Yg==",null],"base64":true}`), "\x1e1\n\"", ""))
	if want := `["\x1e1\n\"" "b" ""]`; err != nil || fmt.Sprintf("%q", got.payloads) != want {
		t.Errorf("%q, %v", got.payloads, err)
	}

	for rest, want := range map[string]error{
		"":                  errNoPayload,
		"\x1e":              attached.ErrMalformed,
		"\x1e\n":            attached.ErrMalformed,
		"\x1e+1\na":         attached.ErrMalformed,
		"\x1e2\na":          attached.ErrMalformed,
		"\x1e1\nab0\n":      attached.ErrMalformed,
		"\x1e9999999999\na": attached.ErrMalformed,
		"\x1e1\na\x1e0\n":   attached.ErrLeftOver,

		strings.Repeat("\x1e0\n", command.MaxRecords+1): attached.ErrTooMany,
	} {
		if _, err := readJob([]byte(`{"payload":null}` + rest)); !errors.Is(err, want) {
			t.Errorf("%.20q: %v, want %v", rest, err, want)
		}
	}
	if _, err := readJobs(attached.Join([]byte(`{"payloads":["a"]}`), "b")); !errors.Is(err, attached.ErrLeftOver) {
		t.Errorf("a payload without a place: %v", err)
	}
}
