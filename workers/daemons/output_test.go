package daemons

import (
	"encoding/json"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"pogod/internal/proctree"
)

// copied returns the level and the message of each line that o logs of a text, and what it keeps.
func copied(t *testing.T, o *output, text string) (logged []string, kept string) {
	t.Helper()
	var log strings.Builder
	o.log = slog.New(slog.NewJSONHandler(&log, nil))
	out, err := proctree.NewOutput(o.print)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := out.Pipe.WriteString(text); err != nil {
		t.Fatal(err)
	}
	out.End(time.Minute)
	kept = o.tail.Take()

	for line := range strings.Lines(log.String()) {
		var record struct{ Level, Msg string }
		if err := json.Unmarshal([]byte(line), &record); err != nil {
			t.Fatal(err)
		}
		logged = append(logged, record.Level+" "+record.Msg)
	}
	return logged, kept
}

func TestOutputIsLoggedByLineAndAsText(t *testing.T) {
	t.Parallel()
	full := strings.Repeat("x", proctree.LongestLine)
	logged, kept := copied(t, &output{now: time.Now},
		full+"\n"+strings.Repeat("€", 100_000)+"\none\r\n\n  \nPHP Warning:  two\n\x1b[2J\xff\u202e\tthree")

	want := []string{
		"INFO " + full, "INFO " + strings.Repeat("€", proctree.LongestLine/3) + "…",
		"INFO one", "WARN PHP Warning:  two", "INFO \ufffd[2J\ufffd\ufffd three",
	}
	if !slices.Equal(logged, want) {
		t.Errorf("%q", logged)
	}
	end := "€…\none\nPHP Warning:  two\n\ufffd[2J\ufffd\ufffd three"
	if !strings.HasSuffix(kept, end) || len(kept) > proctree.TailBytes || !utf8.ValidString(kept) {
		t.Errorf("%q", kept)
	}
}

func TestAFloodIsCountedAndNotLogged(t *testing.T) {
	t.Parallel()
	now := time.Now()
	o := &output{now: func() time.Time { return now }}

	logged, kept := copied(t, o, strings.Repeat("y\n", 5*mostLines)+"last\n")
	if len(logged) != mostLines+1 || !strings.HasPrefix(logged[mostLines], "WARN a daemon prints too much") {
		t.Fatalf("%d lines", len(logged))
	}
	if !strings.HasSuffix(kept, "y\nlast") || o.dropped.Load() != 4*mostLines+1 {
		t.Errorf("%d were dropped, and it keeps %q", o.dropped.Load(), kept)
	}

	if logged, _ := copied(t, o, "restarted\n"); len(logged) > 0 {
		t.Errorf("a restart has lifted the limit: %q", logged)
	}
	now = now.Add(period)
	if logged, _ := copied(t, o, "later\n"); !slices.Equal(logged, []string{"INFO later"}) {
		t.Errorf("%q", logged)
	}
}
