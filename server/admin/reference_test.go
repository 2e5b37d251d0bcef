package admin

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"pogod/internal/pinned"
	"pogod/server/api"
)

func TestReferenceOfTheAPI(t *testing.T) {
	t.Parallel()
	p := &apiPage{openAPI: readOpenAPI(t)}
	p.printf("# HTTP API\n\n%s", p.at("#/info")["description"])

	byTag := p.operationsByTag(api.Routes())
	for _, tag := range p.doc["tags"].([]any) {
		name := tag.(object)["name"].(string)
		p.printf("\n## Routes: %s\n", name)
		for _, o := range byTag[name] {
			p.route(o)
		}
		delete(byTag, name)
	}
	for name, left := range byTag {
		t.Errorf("%v would not be on the page: the document's list of tags lacks %q", left, name)
	}

	p.errors()
	p.documents()
	pinned.Reference(t, "api.md", "`server/admin/routes.go` and [openapi.yaml](openapi.yaml)", p.text.String())
}

// apiPage writes the OpenAPI document as Markdown.
type apiPage struct {
	*openAPI
	text strings.Builder
}

func (p *apiPage) printf(format string, args ...any) { fmt.Fprintf(&p.text, format, args...) }

// operationsByTag returns the operation of each route, in the order of the routes. Each must be described.
func (p *apiPage) operationsByTag(routes []*api.Route) map[string][]operation {
	byTag := map[string][]operation{}
	for _, r := range routes {
		item, _ := p.at("#/paths")[r.Path].(object)
		doc, _ := item[strings.ToLower(r.Method)].(object)
		o := operation{r.Method, r.Path, doc}

		summary, _ := doc["summary"].(string)
		tags, _ := doc["tags"].([]any)
		if summary == "" || len(tags) != 1 {
			p.t.Fatalf("describe %s in docs/reference/openapi.yaml, with a summary and one tag", o)
		}
		tag := tags[0].(string)
		byTag[tag] = append(byTag[tag], o)
	}
	return byTag
}

// route writes one operation.
func (p *apiPage) route(o operation) {
	item := p.at("#/paths")[o.path].(object)
	p.printf("\n### %s\n\n%s\n\n", o, strings.TrimSpace(fmt.Sprintf("%s. %s", o.doc["summary"], description(o.doc))))
	p.printf("- Roles: %s.\n", joined(o.doc["x-roles"], ", "))

	for _, param := range slices.Concat(p.parameters(item), p.parameters(o.doc)) {
		name, kind := fmt.Sprintf("{%s}", param["name"]), typeOf(param["schema"].(object))
		if param["in"] == "query" {
			name = fmt.Sprintf("?%s=", param["name"])
			if param["required"] == true {
				kind += ", required"
			}
		}
		if param["name"] != "pretty" { // the introduction has it
			p.printf("- `%s` (%s): %s\n", name, kind, description(param))
		}
	}

	body, _ := o.doc["requestBody"].(object)
	if content, ok := body["content"].(object); ok {
		example, _ := json.Marshal(content["application/json"].(object)["example"])
		p.printf("- Body: %s, such as `%s`.\n", contentOf(body), example)
	}

	answers := o.doc["responses"].(object)
	p.printf("- Answer: %s.%s\n", contentOf(answers["200"].(object)), remarkOn(answers["200"].(object)))
	if statuses := errorStatuses(answers); len(statuses) > 0 {
		p.printf("- [Errors](#errors): %s.\n", strings.Join(statuses, ", "))
	}
}

// remarkOn returns the description of an answer after a space, unless it is one of those that only fill the place.
func remarkOn(answer object) string {
	text := description(answer)
	if text == "The answer." || text == "Done." {
		return ""
	}
	return " " + text
}

func errorStatuses(answers object) []string {
	statuses := slices.Sorted(maps.Keys(answers))
	return slices.DeleteFunc(statuses, func(s string) bool { return s == "200" || s == "default" })
}

// errors writes the meaning of each status that an operation names.
func (p *apiPage) errors() {
	meanings := object{}
	for _, o := range p.operations() {
		answers := o.doc["responses"].(object)
		for _, status := range errorStatuses(answers) {
			meaning := description(p.follow(answers[status]))
			if before, ok := meanings[status]; ok && before != meaning {
				p.t.Errorf("%s gives %s a meaning of its own", o, status)
			}
			meanings[status] = meaning
		}
	}

	p.printf("\n## Errors\n\nEach error is a [Problem](#problem).\n\n| Status | Meaning |\n|---|---|\n")
	for _, status := range slices.Sorted(maps.Keys(meanings)) {
		p.printf("| %s | %s |\n", status, meanings[status])
	}
	p.printf("| others | %s |\n", description(p.at("#/components/responses/Problem")))
}

// documents writes the members of each schema, without those that have a newer name.
func (p *apiPage) documents() {
	p.printf("\n## Documents\n\nA member with `?` may be absent.\n")
	schemas := p.at("#/components/schemas")
	for _, name := range slices.Sorted(maps.Keys(schemas)) {
		schema := schemas[name].(object)
		members, ok := schema["properties"].(object)
		if !ok {
			continue
		}

		p.printf("\n### %s\n\n", name)
		if text := description(schema); text != "" {
			p.printf("%s\n\n", text)
		}
		if parts, ok := schema["allOf"].([]any); ok {
			p.printf("It also has the members of %s.\n\n", typesOf(parts, " and "))
		}

		p.printf("| Member | Type | Meaning |\n|---|---|---|\n")
		required, _ := schema["required"].([]any)
		for _, key := range slices.Sorted(maps.Keys(members)) {
			member, mark := members[key].(object), "?"
			if slices.Contains(required, any(key)) {
				mark = ""
			}
			if member["deprecated"] != true {
				p.printf("| `%s`%s | %s | %s |\n", key, mark, typeOf(member), description(member))
			}
		}
	}
}

func description(of object) string {
	text, _ := of["description"].(string)
	return strings.TrimSpace(text)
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
		name := path.Base(schema["$ref"].(string))
		return fmt.Sprintf("[%s](#%s)", name, strings.ToLower(name))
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
	values, ok := value.([]any)
	if !ok {
		return fmt.Sprint(value)
	}
	var all []string
	for _, v := range values {
		all = append(all, fmt.Sprint(v))
	}
	return strings.Join(all, between)
}
