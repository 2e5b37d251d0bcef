package jobdata

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
)

// The frameworks' own classes have written the long payloads. The dashboard's tests read them too.
func TestOwnDataIsFoundWhereverThePayloadIsCut(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile("testdata/payloads.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Name, Payload, Line string
		Tags                []string
	}
	if err := json.Unmarshal(file, &cases); err != nil {
		t.Fatal(err)
	}

	for _, c := range cases {
		if got := Summary(c.Payload, c.Tags); got != c.Line {
			t.Errorf("%s: got %s, want %s", c.Name, got, c.Line)
		}

		wasFound := false
		for end := 0; end < len(c.Payload); end += 7 {
			_, ok := Of(c.Payload[:end])
			if wasFound && !ok {
				t.Errorf("%s: %d bytes show less than fewer do", c.Name, end)
			}
			wasFound = ok
		}
	}
}

func TestAFaultEndsTheReading(t *testing.T) {
	t.Parallel()
	for _, bad := range []string{"", "a:999999999999:{", `s:-1:"";`, `a:1:{i:0;x:`, strings.Repeat("a:1:{i:0;", 10_000)} {
		if got := unserialize(bad).String(); strings.Count(got, "cut off") != 1 || len(got) > 200 {
			t.Errorf("%.30s is read as %.300s", bad, got)
		}
	}
}
