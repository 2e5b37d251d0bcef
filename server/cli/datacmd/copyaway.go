package datacmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"strings"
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
	file := terminal.ShellWord(path)
	return strings.NewReplacer(
		`"{{file}}"`, file, `'{{file}}'`, file, "{{file}}", file, "{{name}}", filepath.Base(path),
	).Replace(string(c))
}

// run copies the file at path. All that the command prints goes to output.
func (c copyCommand) run(ctx context.Context, path string, output io.Writer) error {
	backup := watchFile(path)
	defer backup.close()

	printed := &lastPrinted{w: output}
	if err := runCopyScript(ctx, c.line(path), printed); err != nil {
		return fmt.Errorf("--copy has failed with %w%s", err, printed.quoted())
	}
	if backup.isSurelyUnused() { // a copy of nothing succeeds too
		return errors.New("--copy has ended without opening the backup: give it {{file}}, as in 'gzip < {{file}}', " +
			"and let it wait for the copy")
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
