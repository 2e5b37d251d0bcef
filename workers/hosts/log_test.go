package hosts

import (
	"errors"
	"log/slog"
	"strings"
	"testing"

	"pogod/internal/link"
)

func TestAccessLinesAreLogged(t *testing.T) {
	t.Parallel()
	log := newSink()
	h := New(Config{Log: slog.New(slog.NewTextHandler(log, nil))})
	line := `{"time":"2026-01-02T03:04:05.000Z","client":"10.0.0.1","method":"GET","path":"/a?b",` +
		`"status":404,"bytes":9,"seconds":0.25,"agent":"x y"}` + "\n"
	if err := h.access(line + strings.ReplaceAll(line, "/a?b", "/c")); err != nil {
		t.Fatal(err)
	}
	log.await(t,
		`msg="GET /a?b" client=10.0.0.1 status=404 bytes=9 seconds=0.25 agent="x y" at=2026-01-02T03:04:05.000Z`)
	log.await(t, `msg="GET /c"`)
	if err := h.access("{\n"); !errors.Is(err, link.ErrFrame) {
		t.Error(err)
	}
}

// What a host has started may still write after the host has said why it ends.
func TestLastWordsOutlastLaterOutput(t *testing.T) {
	t.Parallel()
	h, x := New(Config{Log: slog.New(slog.DiscardHandler)}), &host{}
	h.logOutput("w", x)("booting\n" + lastWords + "no database\na child's line\n")
	if x.lastLine != lastWords+"no database" {
		t.Error(x.lastLine)
	}
}
