package queue

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// The compiler and the linter guard the parts in internal. These tests guard those that are types of this package. Such a
// part is the files whose names begin with its own.
var parts = []reflect.Type{
	reflect.TypeFor[records](), reflect.TypeFor[leases](), reflect.TypeFor[limiter](), reflect.TypeFor[retention](),
	reflect.TypeFor[steps](), reflect.TypeFor[trails](),
}

// crossing are the types that reach several parts.
var crossing = []string{"State", "Reader", "queueSet", "queueState"}

// source is this package without its tests. What it imports stays unresolved.
type source struct {
	*types.Info
	set   *token.FileSet
	files []*ast.File
}

func readSource(t *testing.T) source {
	t.Helper()
	s := source{set: token.NewFileSet()}
	s.Info = &types.Info{Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}}
	names, _ := filepath.Glob("*.go") // only a bad pattern fails
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(s.set, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		s.files = append(s.files, file)
	}

	if checked, _ := (&types.Config{Error: func(error) {}}).Check("queue", s.set, s.files, s.Info); checked.Name() == "" {
		t.Fatal("no source was found")
	}
	return s
}

// partAt returns the name of the part whose file has a position, or "".
func (s source) partAt(at token.Pos) string {
	for _, part := range parts {
		if strings.HasPrefix(s.set.Position(at).Filename, part.Name()) {
			return part.Name()
		}
	}
	return ""
}

func TestNoPartPointsBack(t *testing.T) {
	t.Parallel()
	seen := map[reflect.Type]bool{}
	var follow func(reflect.Type, string)
	follow = func(typ reflect.Type, path string) {
		if seen[typ] {
			return
		}
		seen[typ] = true

		switch kind := typ.Kind(); {
		case typ.PkgPath() == "pogod/queue" && slices.Contains(crossing, typ.Name()):
			t.Errorf("%s reaches %s", path, typ)
		case kind == reflect.Struct:
			for f := range typ.Fields() {
				follow(f.Type, path+"."+f.Name)
			}
		case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Array, kind == reflect.Map:
			follow(typ.Elem(), path)
		}
	}

	for _, part := range parts {
		follow(part, part.Name())
	}
}

func TestOnlyAPartUsesItsFieldsAndBuckets(t *testing.T) {
	t.Parallel()
	s := readSource(t)
	for use, object := range s.Uses {
		user, owner := s.partAt(use.Pos()), s.partAt(object.Pos())
		switch object.(type) {
		case *types.Var:
			if owner != "" && owner != user && !object.Exported() {
				t.Errorf("%s: %s belongs to %s", s.set.Position(use.Pos()), use, owner)
			}
		case *types.TypeName:
			if user != "" && slices.Contains(crossing, use.Name) {
				t.Errorf("%s: %s may not know %s", s.set.Position(use.Pos()), user, use)
			}
		}
	}
}

// A command that stored a job past the doors would leave its group, its keys or the retention behind.
func TestOnlyTheDoorsAddAndDeleteRecords(t *testing.T) {
	t.Parallel()
	s, calls := readSource(t), 0
	for use, object := range s.Uses {
		f, ok := object.(*types.Func)
		if !ok || f.FullName() != "(*queue.records).add" && f.FullName() != "(*queue.records).delete" {
			continue
		}
		if calls++; s.set.Position(use.Pos()).Filename != "doors.go" {
			t.Errorf("%s: call insert or remove", s.set.Position(use.Pos()))
		}
	}
	if calls == 0 {
		t.Error("no call was found")
	}
}

func TestAReaderChangesNothing(t *testing.T) {
	t.Parallel()
	s := readSource(t)
	declared := map[types.Object]*ast.FuncDecl{}
	var reached []*ast.FuncDecl
	for _, file := range s.files {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				declared[s.Defs[f.Name]] = f
				if f.Recv != nil && types.ExprString(f.Recv.List[0].Type) == "*Reader" {
					reached = append(reached, f)
				}
			}
		}
	}
	if len(reached) == 0 {
		t.Fatal("no method of Reader was found")
	}

	changes := []string{"Env", "allowance", "changed", "rewrite", "Put", "Delete"} // or only a command has them
	for i := 0; i < len(reached); i++ {
		for node := range ast.Preorder(reached[i]) {
			name, _ := node.(*ast.Ident)
			if name != nil && slices.Contains(changes, name.Name) {
				t.Errorf("%s: a Reader reaches %s", s.set.Position(name.Pos()), name)
			}
			if callee := declared[s.Uses[name]]; name != nil && callee != nil && !slices.Contains(reached, callee) {
				reached = append(reached, callee)
			}
		}
	}
}
