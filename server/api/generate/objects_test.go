package generate

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

// object is a part of the OpenAPI document.
type object = map[string]any

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// parse reads YAML, which includes JSON.
func parse(t *testing.T, text string) (value any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%.100s: %v", text, err)
	}
	return value
}

// at returns the object below some keys, or nil.
func at(o object, keys ...string) object {
	for _, key := range keys {
		o, _ = o[key].(object)
	}
	return o
}

// list takes a single value for a list of one, and nil for an empty one.
func list(value any) []any {
	if values, is := value.([]any); is || value == nil {
		return values
	}
	return []any{value}
}

func sortedKeys(o object) []string { return slices.Sorted(maps.Keys(o)) }

// overlay copies the members of top into base. Objects that both have are merged in the same way.
func overlay(base, top object) {
	for key, value := range top {
		if at(base, key) != nil && at(top, key) != nil {
			overlay(at(base, key), at(top, key))
		} else {
			base[key] = value
		}
	}
}

func reference(kind, name string) object { return object{"$ref": "#/components/" + kind + "/" + name} }

func description(of object) string {
	text, _ := of["description"].(string)
	return strings.TrimSpace(text)
}

// describe puts a text before the description that an object may have.
func describe(o object, text string) {
	if text == "" {
		return
	}
	if rest := description(o); rest != "" {
		text = strings.TrimSuffix(text, ".") + ". " + rest
	}
	o["description"] = text
}

// member is a property of a schema.
type member struct {
	name   string
	mark   string // "?" if it may be absent
	schema object
}

// membersOf sorts them by name.
func membersOf(schema object) (all []member) {
	for _, name := range sortedKeys(at(schema, "properties")) {
		m := member{name, "?", at(schema, "properties", name)}
		if slices.Contains(list(schema["required"]), any(name)) {
			m.mark = ""
		}
		all = append(all, m)
	}
	return all
}
