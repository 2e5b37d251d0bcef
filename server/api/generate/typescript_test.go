package generate

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"pogod/internal/lists"
	"pogod/internal/pinned"
)

func TestReferenceInTypeScript(t *testing.T) {
	t.Parallel()
	schemas := at(openAPI(t), "components", "schemas")

	var text strings.Builder
	fmt.Fprintf(&text, "// %s\ndeclare namespace Api {\n\ttype Time = string;\n", header)
	for _, name := range sortedKeys(schemas) {
		fmt.Fprintf(&text, "\n\tinterface %s {\n", name)
		for _, m := range membersOf(at(schemas, name)) {
			fmt.Fprintf(&text, "\t\t%s%s: %s;\n", m.name, m.mark, scriptType(m.schema))
		}
		text.WriteString("\t}\n")
	}
	pinned.Generated(t, "server/admin/dashboard/src/documents.d.ts", text.String()+"}\n")
}

// scriptType returns a schema's type in TypeScript.
func scriptType(of any) string {
	schema, _ := of.(object)
	union := func(keyword string, each func(any) string) string {
		return strings.Join(lists.Map(list(schema[keyword]), each), " | ")
	}

	switch {
	case schema["$ref"] != nil:
		return path.Base(schema["$ref"].(string))
	case schema["oneOf"] != nil:
		return union("oneOf", scriptType)
	case schema["enum"] != nil:
		return union("enum", func(value any) string { return fmt.Sprintf("%#v", value) })
	case schema["type"] == nil:
		return "unknown"
	}

	return union("type", func(kind any) string {
		switch {
		case kind == "array":
			return "Array<" + scriptType(schema["items"]) + ">"
		case kind == "object":
			return "Record<string, " + scriptType(schema["additionalProperties"]) + ">"
		case kind == "integer":
			return "number"
		case kind == "string" && schema["format"] == "date-time":
			return "Time"
		}
		return kind.(string)
	})
}
