package admin

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v3"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
)

type object = map[string]any

// openAPI is docs/reference/openapi.yaml.
type openAPI struct {
	t       *testing.T
	doc     object
	schemas *jsonschema.Compiler
}

// operation is one method at one path of the document.
type operation struct {
	method, path string
	doc          object
}

func (o operation) String() string { return o.method + " " + o.path }

func readOpenAPI(t *testing.T) *openAPI {
	t.Helper()
	text, err := os.ReadFile("../../docs/reference/openapi.yaml")
	a := &openAPI{t: t, schemas: jsonschema.NewCompiler()}
	if err := cmp.Or(err, yaml.Unmarshal(text, &a.doc)); err != nil {
		t.Fatal(err)
	}

	// Clients must accept new members. Here they are refused, so that the document lacks none.
	for _, schema := range a.at("#/components/schemas") {
		schema.(object)["unevaluatedProperties"] = false
	}
	a.schemas.AssertFormat()
	if err := a.schemas.AddResource("urn:api", a.doc); err != nil {
		t.Fatal(err)
	}
	return a
}

func (a *openAPI) at(pointer string) object {
	found := a.doc
	for _, key := range strings.Split(pointer, "/")[1:] {
		if found, _ = found[key].(object); found == nil {
			a.t.Fatalf("the document has no %s", pointer)
		}
	}
	return found
}

// follow returns an object, or what it refers to. It returns nil for nil.
func (a *openAPI) follow(v any) object {
	o, _ := v.(object)
	if ref, ok := o["$ref"].(string); ok {
		return a.at(ref)
	}
	return o
}

func (a *openAPI) operations() (all []operation) {
	for path, item := range a.at("#/paths") {
		for method, doc := range item.(object) {
			if method != "parameters" {
				all = append(all, operation{strings.ToUpper(method), path, doc.(object)})
			}
		}
	}
	return all
}

// parameters returns those of an operation, or of a path.
func (a *openAPI) parameters(of object) (all []object) {
	list, _ := of["parameters"].([]any)
	for _, p := range list {
		all = append(all, a.follow(p))
	}
	return all
}

// exampleNames fills in the names of a path.
var exampleNames = strings.NewReplacer(
	"{queue}", "mail", "{job}", "1-2", "{offer}", "1-2:3", "{delivery}", "1-2:4", "{schedule}", "report", "{app}", "shop")

// example makes a request from what the document says. query is added to the required parameters.
func (a *openAPI) example(o operation, headers string, query url.Values) string {
	query = maps.Clone(query)
	if query == nil {
		query = url.Values{}
	}
	for _, p := range a.parameters(o.doc) {
		if name := p["name"].(string); p["required"] == true && !query.Has(name) {
			query.Set(name, p["example"].(string))
		}
	}

	var body []byte
	if given := a.follow(o.doc["requestBody"]); given != nil {
		media := given["content"].(object)["application/json"].(object)
		body, _ = json.Marshal(media["example"])
		a.validate(o, media, string(body))
	}
	return request(o.method, exampleNames.Replace(o.path)+"?"+query.Encode(), headers, string(body))
}

func (a *openAPI) validate(o operation, media object, body string) {
	a.t.Helper()
	ref, ok := media["schema"].(object)
	if !ok {
		return // not JSON
	}
	schema, err := a.schemas.Compile("urn:api" + ref["$ref"].(string))
	if err != nil {
		a.t.Fatal(err)
	}
	value, err := jsonschema.UnmarshalJSON(strings.NewReader(body))
	if err := cmp.Or(err, schema.Validate(value)); err != nil {
		a.t.Errorf("%s: %v\n%.300s", o, err, body)
	}
}

// check holds an answer against the document.
func (a *openAPI) check(o operation, r *http.Response, body string) {
	a.t.Helper()
	answers := o.doc["responses"].(object)
	answer := a.follow(answers[strconv.Itoa(r.StatusCode)])
	if answer == nil {
		answer = a.follow(answers["default"])
	}

	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	media, ok := answer["content"].(object)[kind].(object)
	if !ok {
		a.t.Errorf("%s: %d has no content %q", o, r.StatusCode, kind)
	}
	a.validate(o, media, body)
}

func (o operation) allows(r api.Role) bool {
	return slices.Contains(o.doc["x-roles"].([]any), any(cmp.Or(r.String(), "none")))
}

func TestOpenAPIHasTheRoutes(t *testing.T) {
	t.Parallel()
	a := readOpenAPI(t)
	routes := map[string]*api.Route{}
	for _, r := range api.Routes() {
		routes[r.String()] = r
	}

	for _, o := range a.operations() {
		r, ok := routes[o.String()]
		if !ok {
			t.Errorf("%s is no route", o)
			continue
		}
		delete(routes, o.String())

		for role := range api.RoleApp + 1 {
			if o.allows(role) != r.Roles.Has(role) {
				t.Errorf("%s: the document and the route differ on the role %q", o, role)
			}
		}
		if given, _ := o.doc["requestBody"].(object); (given["content"] != nil) != r.HasBody() {
			t.Errorf("%s: the document and the route differ on its body", o)
		}
		var inPath []string
		for _, p := range a.parameters(a.at("#/paths")[o.path].(object)) {
			inPath = append(inPath, fmt.Sprintf("{%s}", p["name"]))
		}
		if !slices.Equal(inPath, regexp.MustCompile(`\{\w+\}`).FindAllString(o.path, -1)) {
			t.Errorf("%s has the parameters %q", o, inPath)
		}
	}
	for name := range routes {
		t.Errorf("the document lacks %s", name)
	}
}

// Each role gets what the document says at each route, and a refused request changes nothing.
func TestOpenAPIRoles(t *testing.T) {
	t.Parallel()
	a, node := readOpenAPI(t), newComplete(true, nil)
	s, headers := serveComplete(t, node, io.Discard)
	tokenless, _ := serveComplete(t, node, io.Discard)
	tokenless.SetAccess(Access{})

	for _, o := range a.operations() {
		if o.String() == "POST "+api.OpenSession.Path { // it needs a real token, and not the example's
			r, body := send(t, s, request("POST", api.OpenSession.Path, asJSON,
				showing("token", tokenIn(headers[api.RoleRead]))))
			a.check(o, r, body)
			continue
		}

		for role := range api.RoleApp + 1 {
			at, want := s, 200
			if role == 0 {
				at = tokenless
			}
			if !o.allows(role) {
				want = 403
			}

			node.calls = nil
			r, body := send(t, at, a.example(o, headers[role], nil))
			if r.StatusCode != want || want != 200 && node.calls != nil {
				t.Errorf("%s as %q: %d %.200s, done: %q", o, role, r.StatusCode, body, node.calls)
			}
			a.check(o, r, body)
		}
	}
}

func TestOpenAPIAnswers(t *testing.T) {
	t.Parallel()
	a := readOpenAPI(t)
	for _, err := range []error{nil, queue.ErrFull, command.ErrOutcomeUnknown, &client.PayloadError{Err: client.ErrTooMany}} {
		node := newComplete(false, err)
		node.ready = err
		s, headers := serveComplete(t, node, io.Discard)
		for _, o := range a.operations() {
			r, body := send(t, s, a.example(o, headers[api.RoleAdmin], nil))
			a.check(o, r, body)
		}
	}
}

// A route reads the parameters that the document gives it: it refuses a value that none of them allows.
func TestOpenAPIParameters(t *testing.T) {
	t.Parallel()
	a := readOpenAPI(t)
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	for _, o := range a.operations() {
		for _, p := range a.parameters(o.doc) {
			name := p["name"].(string)
			if name == "pretty" || name == "node" { // any value is allowed
				continue
			}
			r, body := send(t, s, a.example(o, headers[api.RoleAdmin], url.Values{name: {"", ""}}))
			if r.StatusCode != 400 || !strings.Contains(body, `"detail":"`+name+" ") {
				t.Errorf("%s with a bad %s: %d %.200s", o, name, r.StatusCode, body)
			}
		}
	}
}
