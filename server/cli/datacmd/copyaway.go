package datacmd

import (
	"context"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"pogod/internal/cut"
	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/view"
)

// copyCommand is a line for /bin/sh that copies a backup away. It has placeholders and no variables, because it
// usually passes through the quotes of TOML and of another shell.
type copyCommand string

var placeholder = regexp.MustCompile(`\{\{[^{}]*\}\}`)

// copyStopsWithin is how long the command has after SIGTERM, and how long its children may hold its output open. A
// schedule's run is killed two seconds after its time-out, and must have set its file aside by then.
const copyStopsWithin = time.Second

func (c copyCommand) check() error {
	if strings.TrimSpace(string(c)) == "" {
		return console.Usage(`--copy must be a command, such as 'rclone copy {{file}} vault:pogod'`)
	}
	for _, found := range placeholder.FindAllString(string(c), -1) {
		if found != "{{file}}" && found != "{{name}}" {
			return console.Usage("--copy has the placeholders {{file}} and {{name}}, but not %q", found)
		}
	}
	return nil
}

// line fills in the placeholders. Each becomes one word, also if it was put in quotes.
func (c copyCommand) line(path string) string {
	file := view.ShellWord(path)
	return strings.NewReplacer(
		`"{{file}}"`, file, `'{{file}}'`, file, "{{file}}", file, "{{name}}", filepath.Base(path),
	).Replace(string(c))
}

// pipesFail makes a pipeline fail if any part does, where the shell can: an upload of nothing must not count as a copy.
const pipesFail = "(set -o pipefail) 2>/dev/null && set -o pipefail; "

// run copies the file at path. All that the command prints goes to output.
func (c copyCommand) run(ctx context.Context, path string, output io.Writer) error {
	cmd := exec.CommandContext(ctx, shellWithPipefail(), "-c", pipesFail+c.line(path))
	printed := &lastPrinted{w: output}
	cmd.Stdout, cmd.Stderr = printed, printed
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = copyStopsWithin

	if err := cmd.Run(); err != nil && (cmd.ProcessState == nil || !cmd.ProcessState.Success()) {
		return fmt.Errorf("--copy has failed with %w%s", err, printed.quoted())
	}
	return nil
}

// lastPrinted passes output on, and keeps its end. A schedule's history shows only the last line of a run, which is
// this program's error.
type lastPrinted struct {
	w   io.Writer
	end string
}

// Write implements io.Writer.
func (l *lastPrinted) Write(p []byte) (int, error) {
	const kept = 300
	l.end = cut.Last(l.end+string(p), kept)
	return l.w.Write(p)
}

func (l *lastPrinted) quoted() string {
	if line := view.LastLine(l.end); line != "" {
		return " (" + terminal.Line(line) + ")"
	}
	return ""
}

// shellWithPipefail prefers bash, because the /bin/sh of Debian 12 lacks that option.
func shellWithPipefail() string {
	if bash, err := exec.LookPath("bash"); err == nil {
		return bash
	}
	return "/bin/sh"
}
