package generate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pogod/internal/lists"
	"pogod/internal/pinned"
	"pogod/server/api"
)

func TestReferenceOfTheAPI(t *testing.T) {
	t.Parallel()
	p := &apiPage{doc: openAPI(t), explainedAt: map[string]string{}}
	p.printf("# HTTP API\n\n%s", at(p.doc, "info")["description"])
	p.pathParameters()

	for _, tag := range tagsOf(p.doc) {
		p.printf("\n## Routes: %s\n", tag)
		for _, r := range api.Routes() {
			if r.Tag == tag {
				p.route(r)
			}
		}
	}

	p.errors()
	p.documents()
	pinned.Reference(t, "api.md", "`server/api`, like [openapi.yaml](openapi.yaml)", p.text.String())
}

func tagsOf(doc object) []string {
	return lists.Map(list(doc["tags"]), func(tag any) string { return tag.(object)["name"].(string) })
}

// apiPage writes the OpenAPI document as Markdown.
type apiPage struct {
	doc  object
	text strings.Builder

	explainedAt map[string]string // for the line of a query parameter: a link to the first route that has it
}

func (p *apiPage) printf(format string, args ...any) { fmt.Fprintf(&p.text, format, args...) }

// route writes one operation.
func (p *apiPage) route(r *api.Route) {
	o := at(p.doc, "paths", r.Path, strings.ToLower(r.Method))
	p.printf("\n### %s\n\n%s\n\n", r, strings.TrimSpace(r.Summary+". "+r.Description))
	p.printf("- Roles: %s.\n", joined(o["x-roles"], ", "))

	p.query(r, list(o["parameters"])[:len(r.Query)]) // without pretty, which the introduction has

	if r.HasBody() {
		body := at(o, "requestBody")
		example, _ := json.Marshal(at(body, "content", "application/json")["example"])
		p.printf("- Body: %s, such as `%s`.\n", contentOf(body), example)
	}

	p.printf("- Answer: %s\n", strings.TrimSpace(contentOf(at(o, "responses", "200"))+". "+r.Success))
	if statuses := errorStatuses(r); len(statuses) > 0 {
		p.printf("- [Errors](#errors): %s.\n", strings.Join(lists.Map(statuses, strconv.Itoa), ", "))
	}
}

// pathParameters explains the parts of all paths.
func (p *apiPage) pathParameters() {
	var names []string
	for _, r := range api.Routes() {
		names = append(names, namesIn(r.Path)...)
	}
	slices.Sort(names)

	p.printf("\n## Parts of a path\n\n")
	for _, name := range slices.Compact(names) {
		param := at(p.doc, "components", "parameters", name)
		p.printf("- `{%s}` (%s): %s\n", name, typeOf(at(param, "schema")), description(param))
	}
}

// query writes the parameters of a route. For several that an earlier route has explained, it links there.
func (p *apiPage) query(r *api.Route, params []any) {
	names, lines := map[string][]string{}, map[string]string{} // by the link; "": this route explains them
	for _, param := range params {
		param := param.(object)
		kind := typeOf(at(param, "schema"))
		if param["required"] == true {
			kind += ", required"
		}

		name := fmt.Sprintf("`?%s=`", param["name"])
		line := fmt.Sprintf("- %s (%s): %s\n", name, kind, description(param))
		link := p.explainedAt[line]
		names[link] = append(names[link], name)
		lines[link] += line
		p.explainedAt[line] = cmp.Or(link, linkTo(r.String()))
	}

	for _, link := range slices.Sorted(maps.Keys(names)) {
		if link == "" || len(names[link]) < fewestShared {
			p.printf("%s", lines[link])
		} else {
			p.printf("- %s: as for %s.\n", strings.Join(names[link], ", "), link)
		}
	}
}

// fewestShared is how many lines a link must save.
const fewestShared = 4

func linkTo(heading string) string {
	anchor := strings.NewReplacer(" ", "-", "/", "", "{", "", "}", "", ".", "").Replace(strings.ToLower(heading))
	return fmt.Sprintf("[%s](#%s)", heading, anchor)
}

// errors writes the meaning of each status.
func (p *apiPage) errors() {
	meanings := at(p.doc, "components", "responses")
	p.printf("\n## Errors\n\nEach error is a [Problem](#problem).\n\n| Status | Meaning |\n|---|---|\n")
	for _, status := range slices.Sorted(maps.Keys(problemNames)) {
		p.printf("| %d | %s |\n", status, description(at(meanings, problemNames[status])))
	}
	p.printf("| others | %s |\n", description(at(meanings, "Problem")))
}

// documents writes the members of each schema.
func (p *apiPage) documents() {
	p.printf("\n## Documents\n\nA member with `?` may be absent.\n")
	schemas := at(p.doc, "components", "schemas")
	for _, name := range sortedKeys(schemas) {
		schema := at(schemas, name)
		if schema["properties"] == nil {
			continue
		}

		p.printf("\n### %s\n\n", name)
		if text := description(schema); text != "" {
			p.printf("%s\n\n", text)
		}
		p.members(schema, schemas)
	}
}

// members writes those of a schema. It links to the largest other schema that has only some of the same.
func (p *apiPage) members(schema, schemas object) {
	own := linesOfMembers(schema)
	var base string
	var shared []string
	for _, name := range sortedKeys(schemas) {
		other := linesOfMembers(at(schemas, name))
		isPart := len(other) < len(own) && len(without(other, own)) == 0
		if isPart && len(other) >= fewestShared && len(other) > len(shared) {
			base, shared = name, other
		}
	}

	if base != "" {
		p.printf("- All members of %s.\n", linkTo(base))
	}
	p.printf("%s", strings.Join(without(own, shared), ""))
}

func linesOfMembers(schema object) (lines []string) {
	if schema["properties"] == nil {
		return nil
	}
	for _, m := range membersOf(schema) {
		line := fmt.Sprintf("- `%s`%s (%s): %s", m.name, m.mark, typeOf(m.schema), description(m.schema))
		lines = append(lines, strings.TrimSuffix(line, ": ")+"\n")
	}
	return lines
}

func without(lines, others []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) })
}

// contentOf names the schema of a body or an answer, or else its media type.
func contentOf(message object) string {
	var all []string
	for kind, media := range message["content"].(object) {
		if schema, ok := media.(object)["schema"].(object); ok {
			kind = typeOf(schema)
		}
		all = append(all, kind)
	}
	slices.Sort(all)
	return strings.Join(all, " or ")
}

// typeOf says in words which values a schema allows.
func typeOf(schema object) string {
	var text string
	switch {
	case schema["$ref"] != nil:
		return linkTo(path.Base(schema["$ref"].(string)))
	case schema["oneOf"] != nil:
		return typesOf(schema["oneOf"].([]any), "; or ")
	case schema["const"] != nil:
		return fmt.Sprintf("`%v`", schema["const"])
	case schema["enum"] != nil:
		text = "one of " + joined(schema["enum"], ", ")
	case schema["items"] != nil:
		text = "list of (" + typeOf(schema["items"].(object)) + ")"
	case schema["format"] == "date-time":
		text = strings.Replace(joined(schema["type"], " or "), "string", "time", 1)
	default:
		text = joined(schema["type"], " or ")
	}

	for _, bound := range [][2]string{
		{"minimum", ", from %v"},
		{"maximum", " to %v"},
		{"maxLength", ", at most %v bytes"},
		{"maxItems", ", at most %v"},
		{"default", ", default %v"},
	} {
		if value, ok := schema[bound[0]]; ok {
			text += fmt.Sprintf(bound[1], value)
		}
	}
	return text
}

func typesOf(schemas []any, between string) string {
	var all []string
	for _, schema := range schemas {
		all = append(all, typeOf(schema.(object)))
	}
	return strings.Join(all, between)
}

// joined writes one value, or those of a list.
func joined(value any, between string) string {
	return strings.Join(lists.Map(list(value), func(v any) string { return fmt.Sprint(v) }), between)
}
