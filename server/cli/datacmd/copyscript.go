package datacmd

import (
	"context"
	"io"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"mvdan.cc/sh/v3/syntax"
)

// strict ends the shell at a command that fails. A pipeline fails if any part does, where the shell can tell: an upload
// of nothing is no copy.
const strict = "set -e; (set -o pipefail) 2>/dev/null && set -o pipefail\n"

// runCopyScript runs the text of a --copy in one shell, with no input. It fails at the first command that does.
func runCopyScript(ctx context.Context, text string, output io.Writer) error {
	script, err := withoutAndLists(text)
	if err != nil {
		return err
	}

	cmd := exec.CommandContext(ctx, shellWithPipefail(), "-c", strict+script)
	cmd.Stdout, cmd.Stderr = output, output
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = copyStopsWithin
	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Success() {
		return err
	}
	return nil
}

// withoutAndLists rewrites a script, because "set -e" goes on after "upload && tidy" whose upload has failed. That list
// becomes "upload; tidy", and "[ -d weekly ] && upload" becomes an if.
func withoutAndLists(text string) (string, error) {
	file, err := syntax.NewParser().Parse(strings.NewReader(text), "")
	if err != nil {
		return "", err
	}

	var script strings.Builder
	err = syntax.NewPrinter().Print(&script, &syntax.File{Stmts: unchainAll(file.Stmts)})
	return script.String(), err
}

func unchainAll(list []*syntax.Stmt) (all []*syntax.Stmt) {
	for _, s := range list {
		all = append(all, unchain(s, nil)...)
	}
	return all
}

// unchain returns statements that run s, and then next if s succeeds. It leaves conditions, and the left of ||, as they
// are: the script deals with their failures itself.
func unchain(s *syntax.Stmt, next []*syntax.Stmt) []*syntax.Stmt {
	if next != nil && isTest(s) {
		return []*syntax.Stmt{{Cmd: &syntax.IfClause{Cond: []*syntax.Stmt{s}, Then: next}}}
	}

	switch c := s.Cmd.(type) {
	case *syntax.BinaryCmd:
		if c.Op == syntax.AndStmt && !s.Background {
			return unchain(c.X, unchain(c.Y, next))
		}
	case *syntax.Block:
		c.Stmts = unchainAll(c.Stmts)
	case *syntax.Subshell:
		c.Stmts = unchainAll(c.Stmts)
	case *syntax.ForClause:
		c.Do = unchainAll(c.Do)
	case *syntax.WhileClause:
		c.Do = unchainAll(c.Do)
	case *syntax.IfClause:
		for ; c != nil; c = c.Else {
			c.Then = unchainAll(c.Then)
		}
	case *syntax.CaseClause:
		for _, item := range c.Items {
			item.Stmts = unchainAll(item.Stmts)
		}
	}
	return append([]*syntax.Stmt{s}, next...)
}

func isTest(s *syntax.Stmt) bool {
	switch c := s.Cmd.(type) {
	case *syntax.TestClause, *syntax.ArithmCmd:
		return true
	case *syntax.CallExpr:
		return s.Negated || len(c.Args) > 0 && slices.Contains([]string{"[", "test"}, c.Args[0].Lit())
	case *syntax.BinaryCmd:
		return c.Op == syntax.OrStmt && isTest(c.X) && isTest(c.Y)
	}
	return false
}

// shellWithPipefail prefers bash, because the /bin/sh of Debian 12 lacks that option.
func shellWithPipefail() string {
	if bash, err := exec.LookPath("bash"); err == nil {
		return bash
	}
	return "/bin/sh"
}
