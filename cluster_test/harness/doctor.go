package harness

import (
	"encoding/json"
	"errors"
	"os/exec"
	"testing"
)

// Doctor runs pogod doctor and returns its findings but for what is well.
func Doctor(t *testing.T, cmd *exec.Cmd) (found string, code int) {
	t.Helper()
	cmd.Args = append(cmd.Args, "--json")
	out, err := cmd.Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		code, err = exit.ExitCode(), nil
	}
	var doc struct {
		Findings []struct{ Check, Level, Text, Advice string }
		Problems int
	}
	if err := errors.Join(err, json.Unmarshal(out, &doc)); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	problems := 0
	for _, f := range doc.Findings {
		if f.Level == "problem" {
			problems++
		}
		if f.Level != "ok" {
			found += f.Level + ": " + f.Check + ": " + f.Text + "\n"
		}
	}
	if problems != doc.Problems || (code == 0) != (problems == 0) {
		t.Errorf("code %d with %d problems, of which there are %d", code, doc.Problems, problems)
	}
	return found, code
}
