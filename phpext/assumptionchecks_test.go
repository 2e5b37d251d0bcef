package phpext

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// frankenSource is the source of the FrankenPHP that go.mod names. Comments, layout and Go's log lines are left out,
// so that a change of those fails no check.
type frankenSource struct {
	goTypes  map[string]string     // by name; fields and methods are "type.name"
	goBodies map[string][]ast.Stmt // likewise
	goText   string                // all of its Go, with the log lines
	c        string                // frankenphp.h and frankenphp.c, on one line
	ourTests string                // the source of the tests that run pages and jobs
}

// check returns what is no longer as assumed.
type check func(*frankenSource) error

func readFrankenPHP(t *testing.T) *frankenSource {
	t.Helper()
	out, err := exec.Command("go", "list", "-e", "-f", "{{.Dir}}", "github.com/dunglas/frankenphp").Output()
	dir := strings.TrimSpace(string(out))
	if err != nil || dir == "" {
		t.Fatalf("FrankenPHP's source is not there: %v", err)
	}

	s := &frankenSource{goTypes: map[string]string{}, goBodies: map[string][]ast.Stmt{}}
	s.c = oneLine(cComments.ReplaceAllString(readAll(t, filepath.Join(dir, "frankenphp.[hc]")), " "))
	s.ourTests = readAll(t, "*_test.go") + readAll(t, "../cluster_test/node/*_test.go")

	paths, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is valid
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		s.goText += readAll(t, path)
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, dropLogging)
		ast.Inspect(file, s.declare)
	}
	return s
}

var cComments = regexp.MustCompile(`(?s)/\*.*?\*/|(?m)^\s*//[^\n]*`)

func readAll(t *testing.T, pattern string) (all string) {
	t.Helper()
	paths, _ := filepath.Glob(pattern) // the patterns are valid
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all += string(text)
	}
	return all
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// ---- Go ----

// dropLogging removes the statements "if logger.Enabled(...) { ... }" that do nothing but log.
func dropLogging(n ast.Node) bool {
	isLogging := func(s ast.Stmt) bool {
		text := printed(s)
		guarded, ok := s.(*ast.IfStmt)
		return ok && strings.HasPrefix(text, "if globalLogger.Enabled(") && len(guarded.Body.List) == 1 &&
			strings.HasPrefix(printed(guarded.Body.List[0]), "globalLogger.LogAttrs(") && guarded.Else == nil
	}
	if block, ok := n.(*ast.BlockStmt); ok {
		block.List = slices.DeleteFunc(block.List, isLogging)
	}
	return true
}

// declare notes what a file declares at its top level.
func (s *frankenSource) declare(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		name := n.Name.Name
		if n.Recv != nil {
			name = strings.TrimPrefix(typeText(n.Recv.List[0].Type), "*") + "." + name
		}
		s.goTypes[name] = typeText(n.Type)
		if n.Body != nil {
			s.goBodies[name] = n.Body.List
		}
		return false
	case *ast.ValueSpec:
		if n.Type != nil {
			s.declareNames("", n.Names, n.Type)
		}
		return false
	case *ast.TypeSpec:
		s.goTypes[n.Name.Name] = typeText(n.Type)
		if fields, ok := n.Type.(*ast.StructType); ok {
			for _, field := range fields.Fields.List {
				s.declareNames(n.Name.Name+".", field.Names, field.Type)
			}
		}
		return false
	}
	return true
}

func (s *frankenSource) declareNames(prefix string, names []*ast.Ident, of ast.Expr) {
	for _, name := range names {
		s.goTypes[prefix+name.Name] = typeText(of)
	}
}

// typeText prints a type, and a function's without the names of its parameters.
func typeText(e ast.Expr) string {
	f, ok := e.(*ast.FuncType)
	if !ok {
		return types.ExprString(e)
	}
	return types.ExprString(&ast.FuncType{Params: unnamed(f.Params), Results: unnamed(f.Results)})
}

func unnamed(fields *ast.FieldList) *ast.FieldList {
	bare := &ast.FieldList{}
	if fields == nil {
		return bare
	}
	for _, field := range fields.List {
		for range max(1, len(field.Names)) {
			bare.List = append(bare.List, &ast.Field{Type: field.Type})
		}
	}
	return bare
}

// printed returns a statement, or a list of them, on one line.
func printed(statements any) string {
	var text strings.Builder
	_ = printer.Fprint(&text, token.NewFileSet(), statements) // a Builder does not fail
	return oneLine(text.String())
}

func goType(name, want string) check {
	return func(s *frankenSource) error {
		if got := s.goTypes[name]; got != want {
			return fmt.Errorf("%s has the type %q, not %q", name, got, want)
		}
		return nil
	}
}

func goHas(function, text string) check {
	return func(s *frankenSource) error {
		if !strings.Contains(printed(s.goBodies[function]), text) {
			return fmt.Errorf("%s does not have %q", function, text)
		}
		return nil
	}
}

func goSays(text string) check {
	return func(s *frankenSource) error {
		if !strings.Contains(s.goText, text) {
			return fmt.Errorf("its Go does not have %q", text)
		}
		return nil
	}
}

func goNever(text string) check {
	return func(s *frankenSource) error {
		for function, body := range s.goBodies {
			if strings.Contains(printed(body), text) {
				return fmt.Errorf("%s has %q", function, text)
			}
		}
		return nil
	}
}

// goUnchanged compares a function with its checksum. It is for code of which each statement matters.
func goUnchanged(function, sum string) check {
	return func(s *frankenSource) error { return hasSum(function, s.goBodies[function], sum) }
}

// goUnchangedUntilSelect is goUnchanged for the statements before a function's select.
func goUnchangedUntilSelect(function, sum string) check {
	return func(s *frankenSource) error {
		body := s.goBodies[function]
		waits := slices.IndexFunc(body, func(s ast.Stmt) bool { return strings.HasPrefix(printed(s), "select {") })
		return hasSum(function, body[:max(waits, 0)], sum)
	}
}

func hasSum(function string, body []ast.Stmt, want string) error {
	if got := fmt.Sprintf("%.6x", sha256.Sum256([]byte(printed(body)))); got != want {
		return fmt.Errorf("%s has changed. Read what is new in it. If the assumption holds, its checksum is now %s",
			function, got)
	}
	return nil
}

// ---- C ----

// cBody returns the body of a function of C or of PHP, or "" if there is none.
func (s *frankenSource) cBody(function string) string {
	head := regexp.MustCompile(`\b` + function + `(\([^;{}]*)?\) \{`).FindStringIndex(s.c)
	if head == nil {
		return ""
	}

	rest, depth := s.c[head[1]:], 1
	for i, char := range rest {
		switch char {
		case '{':
			depth++
		case '}':
			depth--
		}
		if depth == 0 {
			return rest[:i]
		}
	}
	return rest
}

// cOrder expects these texts in a function, in this order.
func cOrder(function string, texts ...string) check {
	return func(s *frankenSource) error {
		rest, found := s.cBody(function), false
		for _, text := range texts {
			if _, rest, found = strings.Cut(rest, text); !found {
				return fmt.Errorf("%s does not have %q at its place in %q", function, text, texts)
			}
		}
		return nil
	}
}

func cCount(function, text string, want int) check {
	return func(s *frankenSource) error {
		body := s.cBody(function)
		if got := strings.Count(body, text); got != want || body == "" {
			return fmt.Errorf("%s is gone, or has %q %d times in place of %d", function, text, got, want)
		}
		return nil
	}
}

// cCalls expects that many calls of a function which is declared elsewhere.
func cCalls(function string, want int) check {
	return func(s *frankenSource) error {
		if got := strings.Count(s.c, function+"("); got != want {
			return fmt.Errorf("%s is called at %d places, not at %d", function, got, want)
		}
		return nil
	}
}

// cTypes expects a function that begins with head, and has parameters of these types.
func cTypes(head string, parameters ...string) check {
	var patterns []string
	for _, parameter := range parameters {
		patterns = append(patterns, regexp.QuoteMeta(parameter)+` ?\w+`)
	}
	definition := regexp.MustCompile(`[;}] ` + head + `\(` + strings.Join(patterns, ", ") + `\) \{`)

	return func(s *frankenSource) error {
		if !definition.MatchString(s.c) {
			return fmt.Errorf("there is no %s(%s)", head, strings.Join(parameters, ", "))
		}
		return nil
	}
}

func cHas(text string) check {
	return func(s *frankenSource) error {
		if !strings.Contains(s.c, text) {
			return fmt.Errorf("its C does not have %q", text)
		}
		return nil
	}
}

func cNever(text string) check {
	return func(s *frankenSource) error {
		if strings.Contains(s.c, text) {
			return fmt.Errorf("its C has %q", text)
		}
		return nil
	}
}

// ---- behaviour ----

// testedBy names a test that runs FrankenPHP, and fails without the assumption. Here it must only exist.
func testedBy(test string) check {
	return func(s *frankenSource) error {
		if !strings.Contains(s.ourTests, "\nfunc "+test+"(") {
			return fmt.Errorf("its test %s is gone", test)
		}
		return nil
	}
}
