package queue_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"
)

// The linter keeps clocks, locks and randomness out of this folder. It has no rule for goroutines and channels.
func TestTheStateMachineHasNoGoroutine(t *testing.T) {
	t.Parallel()
	names, _ := filepath.Glob("*.go") // only a bad pattern fails
	parts, _ := filepath.Glob("internal/*/*.go")
	if len(names) == 0 || len(parts) == 0 {
		t.Fatal(names, parts)
	}

	files := token.NewFileSet()
	for _, name := range append(names, parts...) {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			switch node.(type) {
			case *ast.GoStmt, *ast.SelectStmt, *ast.ChanType:
				t.Errorf("%s: what runs beside a command belongs in client or search", files.Position(node.Pos()))
			}
		}
	}
}
