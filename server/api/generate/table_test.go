package generate

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/queue/client"
	"pogod/server/api"
)

func TestRoutesAreDescribed(t *testing.T) {
	t.Parallel()
	doc := openAPI(t)
	for _, r := range api.Routes() {
		if r.ID == "" || r.Summary == "" {
			t.Errorf("%s needs an ID and a Summary", r)
		}
		if r.HasBody() && !json.Valid([]byte(r.Example)) {
			t.Errorf("%s needs an Example of its body, in JSON", r)
		}

		if !slices.Contains(tagsOf(doc), r.Tag) {
			t.Errorf("%s: base.yaml lacks the tag %q", r, r.Tag)
		}
		for _, name := range namesIn(r.Path) {
			if at(doc, "components", "parameters", name) == nil {
				t.Errorf("%s: base.yaml lacks the parameter %q", r, name)
			}
		}
		for _, status := range r.Problems {
			if at(doc, "components", "responses", problemNames[status]) == nil {
				t.Errorf("%s: base.yaml or problemNames lacks the status %d", r, status)
			}
		}
	}
}

// A reader of the document would ignore a misspelt keyword of a tag.
func TestKeywordsAreKnown(t *testing.T) {
	t.Parallel()
	known := strings.Fields(`$ref additionalProperties const default description enum exclusiveMinimum format
		items maxItems maxLength maximum minItems minLength minimum oneOf pattern type`)
	for name, schema := range at(openAPI(t), "components", "schemas") {
		for _, m := range membersOf(schema.(object)) {
			for keyword := range m.schema {
				if !slices.Contains(known, keyword) {
					t.Errorf("%s of %s has the unknown keyword %q", m.name, name, keyword)
				}
			}
		}
	}
}

// The handlers do not read these bodies through their types, so a type could lack a member.
func TestBodiesHaveAllFiltersAndOptions(t *testing.T) {
	t.Parallel()
	_, err := client.ParseOptions(object{"unknown": 1})
	_, options, _ := strings.Cut(err.Error(), "the options are ")

	schemas := at(openAPI(t), "components", "schemas")
	for body, members := range map[string][]string{
		"PushMany": strings.Split(options, ", "), "Retry": api.JobFilters, "JobChange": api.JobFilters,
	} {
		for _, name := range members {
			if at(schemas, body, "properties", name) == nil {
				t.Errorf("api.%s lacks %q", body, name)
			}
		}
	}
}

func TestIntegersHave64Bits(t *testing.T) {
	t.Parallel()
	for name, schema := range at(openAPI(t), "components", "schemas") {
		for _, m := range membersOf(schema.(object)) {
			if strings.Contains(fmt.Sprint(m.schema["type"]), "integer") && m.schema["format"] != "int64" {
				t.Errorf("%s of %s lacks the format int64", m.name, name)
			}
		}
	}
}
