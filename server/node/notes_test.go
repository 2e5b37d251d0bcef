package node

import (
	"bytes"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/client"
	"pogod/server/config/configtest"
)

func TestNodeIsNamedAfterItsHost(t *testing.T) {
	t.Parallel()
	host, _ := os.Hostname()
	for text, want := range map[string]string{"": host, "[node]\nname = 'ant'\n": "ant"} {
		if got := nodeName(configtest.Load(t, t.TempDir(), text)); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// failures passes on the lines of a log that say "failed".
type failures chan string

func (f failures) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("failed")) {
		f <- string(line)
	}
	return len(line), nil
}

func TestAnExpiredJobIsLogged(t *testing.T) {
	t.Parallel()
	logged := make(failures, 100)
	n, _ := startLogging(t, short(t), "", slog.NewTextHandler(logged, nil))
	soon := client.PushOptions{Options: command.Options{Expires: time.Second}}
	if _, err := n.queue.PushWith(t.Context(), "default", []byte("x"), soon); err != nil {
		t.Fatal(err)
	}

	select {
	case line := <-logged:
		if !strings.Contains(line, `level=WARN msg="jobs have failed" queue=default count=1 reason=expired`) {
			t.Error(line)
		}
	case <-time.After(30 * time.Second):
		t.Error("no line says that the job has failed")
	}
}
