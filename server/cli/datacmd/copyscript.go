package datacmd

import (
	"context"
	"io"
	"os/exec"
	"regexp"
	"syscall"
)

const (
	// strict ends the shell at a command that fails. A pipeline fails if any part does, where the shell can tell: an
	// upload of nothing is no copy.
	strict = "set -e; (set -o pipefail) 2>/dev/null && set -o pipefail; "

	// exitIfFailed follows a statement, because "set -e" goes on after "upload && tidy" whose upload has failed.
	exitIfFailed = ` _pogod_status=$?; [ $_pogod_status = 0 ] || exit $_pogod_status; `
)

// mayFail matches a statement that is empty, is a comment, or begins with a test, as "[ -d weekly ] && cp ..." does.
var mayFail = regexp.MustCompile(`^\s*($|#|(\[\[?|test)\s)`)

// runCopyScript runs the text of a --copy in one shell, with no input. It fails at the first statement that does.
func runCopyScript(ctx context.Context, text string, output io.Writer) error {
	ended, last := splitStatements(ctx, text)
	script := strict
	for _, statement := range ended {
		script += statement
		if !mayFail.MatchString(statement) {
			script += exitIfFailed
		}
	}

	cmd := exec.CommandContext(ctx, shellWithPipefail(), "-c", script+last)
	cmd.Stdout, cmd.Stderr = output, output
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = copyStopsWithin
	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Success() {
		return err
	}
	return nil
}

// splitStatements cuts a script after each semicolon or newline at which the shell finds it complete.
func splitStatements(ctx context.Context, text string) (all []string, rest string) {
	start := 0
	for i, c := range text {
		if (c == ';' || c == '\n') && isComplete(ctx, text[:i+1]) {
			all = append(all, text[start:i+1])
			start = i + 1
		}
	}
	return all, text[start:]
}

// isComplete runs nothing. The brace closes only where a new statement could begin, and not in a quote or a loop.
func isComplete(ctx context.Context, text string) bool {
	return exec.CommandContext(ctx, shellWithPipefail(), "-n", "-c", "{ :; "+text+" }").Run() == nil
}

// shellWithPipefail prefers bash, because the /bin/sh of Debian 12 lacks that option.
func shellWithPipefail() string {
	if bash, err := exec.LookPath("bash"); err == nil {
		return bash
	}
	return "/bin/sh"
}
