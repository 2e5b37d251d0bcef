package queue

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The compiler and the linter guard the parts in internal. These tests guard those that are types of this package. Such
// a part is the files whose names begin with its own.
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

	lenient := types.Config{Error: func(error) {}}
	if checked, _ := lenient.Check("queue", s.set, s.files, s.Info); checked.Name() == "" {
		t.Fatal("no source was found")
	}
	return s
}

// functions returns the declarations of all functions and methods.
func (s source) functions() map[types.Object]*ast.FuncDecl {
	all := map[types.Object]*ast.FuncDecl{}
	for _, file := range s.files {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				all[s.Defs[f.Name]] = f
			}
		}
	}
	return all
}

// receiverOf returns the name of a method's type, or "".
func receiverOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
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
		isForeign := typ.PkgPath() != "" && !strings.HasPrefix(typ.PkgPath(), "pogod/queue")
		if seen[typ] || isForeign {
			return
		}
		seen[typ] = true

		switch kind := typ.Kind(); {
		case kind == reflect.Func, kind == reflect.Interface: // either could hide anything
			t.Errorf("%s is no concrete value", path)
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

func TestTheMethodsOfAPartAreInItsFiles(t *testing.T) {
	t.Parallel()
	s := readSource(t)
	for _, f := range s.functions() {
		for _, part := range parts {
			if receiverOf(f) == part.Name() && s.partAt(f.Pos()) != part.Name() {
				t.Errorf("%s: %s belongs in %s*.go", s.set.Position(f.Pos()), f.Name, part.Name())
			}
		}
	}
}

// A command that stored a job past the doors would leave its group, its keys or the retention behind.
func TestOnlyTheDoorsAddAndDeleteRecords(t *testing.T) {
	t.Parallel()
	s, calls := readSource(t), 0
	behindDoors := regexp.MustCompile(`^\(\*queue\.records\)\.(add|delete|index|unindex)$`)
	for use, object := range s.Uses {
		f, ok := object.(*types.Func)
		if !ok || !behindDoors.MatchString(f.FullName()) || s.partAt(use.Pos()) == "records" {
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

// readsOfPackages are the methods that a Reader may call on a field that holds a part from internal.
var readsOfPackages = map[string]string{
	"buckets":  "Get Walk First Lacks Queue QueueName",
	"families": "In CountChild", "familySet": "In",
	"groups":   "Count Ready Lister HeldBack MayHoldBack IsHeld Obstacle ObstacleOf NewCensus CountReserved Compare",
	"handles":  "IsComplete QueuesWith NewCensus",
	"keys":     "LastHolder NewCensus Count CountFailed CountSuccessor Compare",
	"laravel":  "UpTo Count Unseen Newest Walk Compare",
	"names":    "UpTo Check Count",
	"pauses":   "Has Names Stats Compare",
	"timeline": "Moved Steady ClusterTime Shift",
}

func TestAReaderChangesNothing(t *testing.T) {
	t.Parallel()
	s := readSource(t)
	functions := s.functions()
	var reached []*ast.FuncDecl
	way := map[*ast.FuncDecl]string{}
	for _, f := range functions {
		if receiverOf(f) == "Reader" {
			reached, way[f] = append(reached, f), "Reader."+f.Name.Name
		}
	}
	if len(reached) == 0 {
		t.Fatal("no method of Reader was found")
	}

	for i := 0; i < len(reached); i++ {
		for node := range ast.Preorder(reached[i]) {
			if s.changes(node) {
				t.Errorf("%s: %s may change the state", s.set.Position(node.Pos()), way[reached[i]])
			}
			name, _ := node.(*ast.Ident)
			if callee := functions[s.Uses[name]]; name != nil && callee != nil && way[callee] == "" {
				reached, way[callee] = append(reached, callee), way[reached[i]]+" > "+name.Name
			}
		}
	}
}

// changes reports whether a node of the syntax may change the state, or is what only a command has.
func (s source) changes(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.Ident:
		return slices.Contains([]string{"Env", "allowance", "Put", "Delete"}, n.Name)
	case *ast.AssignStmt:
		return slices.ContainsFunc(n.Lhs, s.isInState)
	case *ast.IncDecStmt:
		return s.isInState(n.X)
	case *ast.CallExpr:
		if name := types.ExprString(n.Fun); name == "delete" || name == "clear" {
			return s.isInState(n.Args[0])
		}
		if method, ok := n.Fun.(*ast.SelectorExpr); ok {
			field, ok := method.X.(*ast.SelectorExpr)
			return ok && readsOfPackages[field.Sel.Name] != "" &&
				!slices.Contains(strings.Fields(readsOfPackages[field.Sel.Name]), method.Sel.Name)
		}
	}
	return false
}

// isInState reports whether an expression is a field, at any depth, of a variable that holds a part or crosses parts.
func (s source) isInState(e ast.Expr) bool {
	root, _, isField := strings.Cut(strings.TrimLeft(types.ExprString(e), "*"), ".")
	for node := range ast.Preorder(e) {
		if name, ok := node.(*ast.Ident); ok && isField && name.Name == root && s.Uses[name] != nil {
			typ := strings.TrimPrefix(strings.TrimPrefix(s.Uses[name].Type().String(), "*"), "queue.")
			isPart := slices.ContainsFunc(parts, func(p reflect.Type) bool { return p.Name() == typ })
			return isPart || slices.Contains(crossing, typ)
		}
	}
	return false
}
