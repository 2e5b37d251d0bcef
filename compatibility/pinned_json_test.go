package compatibility

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"pogod/internal/pinned"
)

// ownJSON matches the documents that only pogod reads: its files, and messages between its processes.
var ownJSON = regexp.MustCompile(
	`^(cluster|identity|datadir|migrate|programs|raftfsm|link\.\w+(Spec|Figures)|` +
		`mesh|wshub\.(Question|Census|hookJob))\b`)

// Each document is listed with the path and the type of each of its fields.
func TestPinnedJSON(t *testing.T) {
	t.Parallel()
	var offered, own []string
	for _, p := range checkedPackages(t) {
		for name, all := range p.documents() {
			name = p.types.Name() + "." + name
			lines := &offered
			if ownJSON.MatchString(name) {
				lines = &own
			}
			for _, document := range all {
				eachMember(document, "", nil, func(member string) { *lines = append(*lines, name+" "+member) })
			}
		}
	}

	pinned.Offered.Check(t, "json", offered)
	pinned.Formats.Check(t, "json", own)
}

// documents returns the structs that have JSON tags or are passed to encoding/json, except those that are only a part
// of another. A struct inside a function is named after the function.
func (p *checkedPackage) documents() map[string][]*types.Struct {
	coded, tagged := p.coded(), regexp.MustCompile(`json:\\"[^-]`)
	found, parts := map[string][]*types.Struct{}, map[*types.Struct]bool{}
	collect := func(name string, in ast.Node, outermost bool) {
		ast.Inspect(in, func(n ast.Node) bool {
			spelt, ok := n.(*ast.StructType)
			if !ok {
				return true
			}
			s := p.info.TypeOf(spelt).(*types.Struct)
			if coded[s] && (outermost || strings.HasSuffix(name, "MarshalJSON()")) || tagged.MatchString(s.String()) {
				found[name] = append(found[name], s)
				for f := range s.Fields() {
					part, _ := element(f.Type(), "")
					if inner, ok := part.Underlying().(*types.Struct); ok && outermost && f.Exported() {
						parts[inner] = true
					}
				}
			}
			return false
		})
	}

	for _, file := range p.files {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.TypeSpec:
				collect(n.Name.Name, n, true)
			case *ast.FuncDecl:
				collect(functionName(n), n, false)
			default:
				return true
			}
			return false
		})
	}

	for expr, value := range p.info.Types { // the answer of an operation is a document, even if it is a part too
		if operation, ok := expr.(*ast.IndexListExpr); ok && value.IsValue() {
			answer, _ := p.info.TypeOf(operation.Indices[1]).Underlying().(*types.Struct)
			delete(parts, answer)
		}
	}
	for name, all := range found {
		found[name] = slices.DeleteFunc(all, func(s *types.Struct) bool { return parts[s] })
	}
	return found
}

func functionName(f *ast.FuncDecl) string {
	if f.Name.Name == "MarshalJSON" {
		return types.ExprString(f.Recv.List[0].Type) + ".MarshalJSON()"
	}
	return f.Name.Name + "()"
}

// coded returns the structs that are arguments of json.Marshal and the like.
func (p *checkedPackage) coded() map[*types.Struct]bool {
	coded := map[*types.Struct]bool{}
	for expr := range p.info.Types {
		call, ok := expr.(*ast.CallExpr)
		if !ok || !strings.HasPrefix(types.ExprString(call.Fun), "json.") {
			continue
		}
		for _, arg := range call.Args {
			of, _ := element(p.info.TypeOf(arg), "")
			if s, ok := of.Underlying().(*types.Struct); ok {
				coded[s] = true
			}
		}
	}
	return coded
}

// eachMember visits the members of a struct as encoding/json names them, such as ".queues[].pending number".
func eachMember(s *types.Struct, path string, within []*types.Struct, visit func(member string)) {
	for i := range s.NumFields() {
		f := s.Field(i)
		name, _, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get("json"), ",")
		if name == "-" || !f.Exported() && !f.Embedded() {
			continue
		}

		of, at := element(f.Type(), path+"."+cmp.Or(name, f.Name()))
		inner, isStruct := of.Underlying().(*types.Struct)
		switch kind := jsonKind(of); {
		case !isStruct || kind != "object" || slices.Contains(within, inner):
			visit(at + " " + kind)
		case f.Embedded() && name == "":
			eachMember(inner, path, append(within, s), visit)
		default:
			eachMember(inner, at, append(within, s), visit)
		}
	}
}

// element looks through pointers, lists and maps, and adds the last two to the path.
func element(t types.Type, path string) (types.Type, string) {
	switch u := t.Underlying().(type) {
	case *types.Pointer:
		return element(u.Elem(), path)
	case *types.Map:
		return element(u.Elem(), path+".*")
	case *types.Slice:
		if !types.Identical(u.Elem(), types.Typ[types.Byte]) {
			return element(u.Elem(), path+"[]")
		}
	}
	return t, path
}

func jsonKind(t types.Type) string {
	if method, _, _ := types.LookupFieldOrMethod(t, true, nil, "MarshalText"); method != nil {
		return "string"
	}

	switch u := t.Underlying().(type) {
	case *types.Struct:
		return "object"
	case *types.Basic:
		if u.Info()&types.IsNumeric != 0 {
			return "number"
		}
		return u.Name()
	}
	return "any"
}

// checkedPackage is a package of the binary, with the types of its source.
type checkedPackage struct {
	dir   string // in the repository
	files []*ast.File
	types *types.Package
	info  *types.Info
}

func checkedPackages(t *testing.T) []*checkedPackage {
	t.Helper()
	all, err := checkOnce()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// checkOnce takes imports from what the compiler has built, so it is quick.
var checkOnce = sync.OnceValues(func() (all []*checkedPackage, err error) {
	list := exec.Command("go", "list", "-deps", "-export", "-json=ImportPath,Export,GoFiles", ".")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", list, err)
	}

	set, exports := token.NewFileSet(), map[string]string{}
	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	config := types.Config{Importer: importer.ForCompiler(set, "gc", open)}

	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); { // a package comes after its imports
		var listed struct {
			ImportPath, Export string
			GoFiles            []string
		}
		if err := d.Decode(&listed); err != nil {
			return nil, err
		}
		exports[listed.ImportPath] = listed.Export
		dir, ours := strings.CutPrefix(listed.ImportPath, "pogod/")
		if !ours {
			continue
		}

		p := &checkedPackage{dir: dir, info: &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}}
		for _, name := range listed.GoFiles {
			file, err := parser.ParseFile(set, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			p.files = append(p.files, file)
		}
		if p.types, err = config.Check(listed.ImportPath, set, p.files, p.info); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
})
