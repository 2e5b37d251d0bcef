package generate

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// comments reads descriptions from the source of Go types.
type comments struct {
	t        *testing.T
	packages map[string]map[string]*ast.TypeSpec // by import path, and then by name
}

// ofType returns the second paragraph of a type's comment. The first is for readers of the code.
func (c *comments) ofType(of reflect.Type) string {
	spec := c.declaration(of.PkgPath(), of.Name())
	if spec == nil {
		return ""
	}
	_, rest, _ := strings.Cut(spec.Doc.Text(), "\n\n")
	second, _, _ := strings.Cut(rest, "\n\n")
	return oneLine(second)
}

// ofField returns the comment beside a field, or else the one above it.
func (c *comments) ofField(of reflect.Type, name string) string {
	spec := c.declaration(of.PkgPath(), of.Name())
	if spec == nil {
		c.t.Fatalf("%v must be a named type of this module", of)
	}

	for _, field := range spec.Type.(*ast.StructType).Fields.List {
		if len(field.Names) > 0 && field.Names[0].Name == name {
			return oneLine(cmp.Or(field.Comment, field.Doc).Text())
		}
	}
	return ""
}

// declaration returns nil for a type that this module does not declare.
func (c *comments) declaration(importPath, name string) *ast.TypeSpec {
	folder, isOurs := strings.CutPrefix(importPath, "pogod/")
	if isOurs && c.packages[importPath] == nil {
		c.packages[importPath] = c.typesIn(folder)
	}
	return c.packages[importPath][name]
}

func (c *comments) typesIn(folder string) map[string]*ast.TypeSpec {
	paths, err := filepath.Glob(filepath.Join("../../..", folder, "*.go"))
	must(c.t, err)

	types := map[string]*ast.TypeSpec{}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		must(c.t, err)

		for _, declaration := range file.Decls {
			if group, is := declaration.(*ast.GenDecl); is && group.Tok == token.TYPE {
				for _, spec := range group.Specs {
					spec := spec.(*ast.TypeSpec)
					spec.Doc = cmp.Or(spec.Doc, group.Doc)
					types[spec.Name.Name] = spec
				}
			}
		}
	}
	return types
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
