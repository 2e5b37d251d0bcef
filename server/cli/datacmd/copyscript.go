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
// becomes "upload || exit; tidy". Tests at the head of a list are its condition.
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
		all = append(all, unchain(s)...)
	}
	return all
}

// unchain returns the statements that take the place of s.
func unchain(s *syntax.Stmt) []*syntax.Stmt {
	list := operands(s)
	last := list[len(list)-1]
	unchainWithin(last)

	tests := slices.IndexFunc(list, func(s *syntax.Stmt) bool { return !isTest(s) })
	tests = max(tests, 0) // a list of nothing but tests is a check
	var all []*syntax.Stmt
	for _, s := range list[tests:] {
		if s != last || s.Negated && len(list) > 1 { // "set -e" sees to the last
			s = orExit(s)
		}
		all = append(all, s)
	}

	for _, test := range slices.Backward(list[:tests]) {
		all = []*syntax.Stmt{{Cmd: &syntax.IfClause{Cond: []*syntax.Stmt{test}, Then: all}}}
	}
	return all
}

// operands returns the parts of a list with &&, or else s.
func operands(s *syntax.Stmt) []*syntax.Stmt {
	if c, ok := s.Cmd.(*syntax.BinaryCmd); ok && c.Op == syntax.AndStmt && !s.Background {
		return append(operands(c.X), c.Y)
	}
	return []*syntax.Stmt{s}
}

func orExit(s *syntax.Stmt) *syntax.Stmt {
	exit := &syntax.CallExpr{Args: []*syntax.Word{{Parts: []syntax.WordPart{&syntax.Lit{Value: "exit"}}}}}
	return &syntax.Stmt{Cmd: &syntax.BinaryCmd{Op: syntax.OrStmt, X: s, Y: &syntax.Stmt{Cmd: exit}}}
}

// unchainWithin rewrites the lists in a compound command. It leaves alone what the script may use as a condition: that
// of an if or a loop, the left of ||, what is negated, and functions.
func unchainWithin(s *syntax.Stmt) {
	if s.Negated {
		return
	}

	switch c := s.Cmd.(type) {
	case *syntax.BinaryCmd:
		if c.Op == syntax.Pipe || c.Op == syntax.PipeAll {
			unchainWithin(c.X)
		}
		unchainWithin(c.Y)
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
}

func isTest(s *syntax.Stmt) bool {
	isCommand := func(s *syntax.Stmt) bool { return !isTest(s) }
	switch c := s.Cmd.(type) {
	case *syntax.TestClause, *syntax.ArithmCmd:
		return true
	case *syntax.CallExpr:
		return s.Negated || len(c.Args) > 0 && slices.Contains([]string{"[", "test"}, c.Args[0].Lit())
	case *syntax.BinaryCmd:
		return s.Negated || isTest(c.X) && isTest(c.Y)
	case *syntax.Block:
		return s.Negated || !slices.ContainsFunc(c.Stmts, isCommand)
	case *syntax.Subshell:
		return s.Negated || !slices.ContainsFunc(c.Stmts, isCommand)
	}
	return s.Negated
}

// shellWithPipefail prefers bash, because the /bin/sh of Debian 12 lacks that option.
func shellWithPipefail() string {
	if bash, err := exec.LookPath("bash"); err == nil {
		return bash
	}
	return "/bin/sh"
}
