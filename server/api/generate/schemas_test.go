package generate

import (
	"cmp"
	"encoding/json"
	"go/ast"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

// side says who writes a document. Its type has other rules on each side: see the comment of package api.
type side int

const (
	inAnswer side = iota
	inBody
)

// schemas makes JSON Schemas of Go types.
type schemas struct {
	t        *testing.T
	comments comments
	named    object                  // the schemas that others refer to
	types    map[string]reflect.Type // of those
}

func newSchemas(t *testing.T) *schemas {
	return &schemas{t, comments{t, map[string]map[string]*ast.TypeSpec{}}, object{}, map[string]reflect.Type{}}
}

// of returns the schema of a type. For a document that is a reference.
func (s *schemas) of(of reflect.Type, in side) object {
	schema := object{}
	switch zero := reflect.Zero(of); {
	case of == reflect.TypeFor[time.Time]():
		return object{"type": "string", "format": "date-time"}
	case of == reflect.TypeFor[json.RawMessage](), of.Kind() == reflect.Interface:
		return schema
	case of == reflect.TypeFor[api.ListedJob](): // one schema describes both
		return s.document(reflect.TypeFor[api.JobWithTrail](), in)
	case of.Kind() == reflect.Struct, of == reflect.TypeFor[api.JobChange]():
		return s.document(of, in)
	case of.Kind() == reflect.Pointer && in == inAnswer:
		return orNull(s.of(of.Elem(), in))
	case of.Kind() == reflect.Pointer:
		return s.of(of.Elem(), in)

	case of.Kind() == reflect.Slice:
		schema = object{"type": "array", "items": s.of(of.Elem(), in)}
	case of.Kind() == reflect.Map:
		schema = object{"type": "object", "additionalProperties": s.of(of.Elem(), in)}
	case of.Kind() == reflect.String:
		schema["type"] = "string"
	case of.Kind() == reflect.Bool:
		schema["type"] = "boolean"
	case zero.CanInt(), zero.CanUint():
		schema = object{"type": "integer", "format": "int64"} // without a format, generators take 32 bits
	case zero.CanFloat():
		schema["type"] = "number"
	default:
		s.t.Fatalf("JSON has no %v", of)
	}

	if bounded, is := reflect.Zero(of).Interface().(api.Bounded); is {
		overlay(schema, bounded.Bounds())
	}
	describe(schema, s.comments.ofType(of))
	return schema
}

// document adds a named schema, and returns a reference to it.
func (s *schemas) document(of reflect.Type, in side) object {
	name := cmp.Or(schemaNames[of.String()], of.Name())
	if known := s.types[name]; known != nil {
		if known != of {
			s.t.Fatalf("%v and %v are both called %s: rename the new one, or list it in schemaNames", known, of, name)
		}
		return reference("schemas", name)
	}

	schema := object{"type": "object", "properties": object{}}
	s.types[name] = of
	s.named[name] = schema

	describe(schema, s.comments.ofType(of))
	if in == inBody {
		schema["additionalProperties"] = false
	}
	if of.Kind() == reflect.Struct {
		s.addMembers(schema, of, in)
	}
	return reference("schemas", name)
}

// addMembers adds the fields of a struct, and of those that it embeds.
func (s *schemas) addMembers(schema object, of reflect.Type, in side) {
	for field := range of.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Anonymous && name == "" {
			s.addMembers(schema, field.Type, in)
			continue
		}
		if name == "-" || !field.IsExported() {
			continue
		}

		name = cmp.Or(name, field.Name)
		member, isRequired := s.member(field, in)
		describe(member, s.comments.ofField(of, field.Name))
		at(schema, "properties")[name] = member
		if isRequired {
			schema["required"] = append(list(schema["required"]), name)
		}
	}
}

func (s *schemas) member(field reflect.StructField, in side) (schema object, isRequired bool) {
	isOmitted := strings.Contains(field.Tag.Get("json"), ",omit")
	switch {
	case !isOmitted || field.Type.Kind() != reflect.Pointer:
		schema = s.of(field.Type, in)
	case in == inBody: // null is the same as leaving it out
		schema = orNull(s.of(field.Type.Elem(), in))
	default: // nil is left out
		schema = s.of(field.Type.Elem(), in)
	}

	keywords := parse(s.t, "{"+field.Tag.Get("schema")+"}").(object)
	_, isOptional := keywords["optional"]
	delete(keywords, "optional")
	overlay(schema, keywords)
	if preset, has := field.Tag.Lookup("default"); has {
		schema["default"] = parse(s.t, preset)
	}
	return schema, !isOmitted && !isOptional
}

func orNull(schema object) object {
	if schema["type"] == nil {
		return object{"oneOf": []any{schema, object{"type": "null"}}}
	}
	schema["type"] = []any{schema["type"], "null"}
	return schema
}
