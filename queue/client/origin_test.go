package client_test

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func TestParseOrigin(t *testing.T) {
	t.Parallel()
	page := func(name string) command.Origin { return command.Origin{Kind: command.FromPage, Name: name} }
	for text, want := range map[string]command.Origin{
		"page POST /orders/12":                   page("POST /orders/12"),
		"page GET /reset?token=secret#a":         page("GET /reset"),
		"page GET /a#secret?b":                   page("GET /a"),
		"page GET /\xff":                         page("GET /\uFFFD"),
		"page GET /" + strings.Repeat("é", 1000): page("GET /" + strings.Repeat("é", 125)),
		"command what?.php":                      {Kind: command.FromCommand, Name: "what?.php"},
		"schedule nightly":                       {}, // only the node says that
		"":                                       {},
	} {
		if got := client.ParseOrigin(text); got != want {
			t.Errorf("%.40q: %+v, want %+v", text, got, want)
		}
	}
}

func TestABadNameOrEachPushesNothing(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	long := `"` + strings.Repeat("n", command.MaxName+1) + `"`
	sixteen, _ := json.Marshal(strings.Split("abcdefghijklmnop", ""))
	for option, values := range map[string][]string{
		"name": {`""`, `7`, long, `["a","b"]`},
		"each": {
			`7`, `[]`, `[{}]`, `[{},{},{}]`, `["a","b"]`, `[{},["a"]]`, `[{},{"expires":1}]`, `[{},{"tags":[""]}]`,
			`[{},{"name":` + long + `}]`, `[{},{"tags":` + string(sixteen) + `}]`,
			`[{},{"delay":-1}]`, `[{},{"delay":"1"}]`, `[{},{"delay":1e9}]`, `[{},{"timeout":0}]`,
		},
	} {
		for _, value := range values {
			o, err := parseOptions(t, `{"tags":["shared"],"`+option+`":`+value+`}`)
			many, one := err, err
			if err == nil {
				_, many = c.PushMany(t.Context(), "q", [][]byte{nil, nil}, o)
				_, one = c.PushWith(t.Context(), "q", nil, o)
			}
			for _, err := range []error{many, one} {
				if _, is := errors.AsType[client.OptionError](err); !is || !strings.HasPrefix(err.Error(), option) {
					t.Errorf("%s %.30s: %v", option, value, err)
				}
			}
		}
	}
	if len(n.Proposed) > 0 {
		t.Errorf("%+v", n.Proposed)
	}
}

func TestOwnTagsCountTowardsTheLimitOfAPush(t *testing.T) {
	t.Parallel()
	c, _, _ := queuetest.NewClient(t, queue.Definition{})
	for last, tooMany := range map[string]bool{`"a"`: false, `"e"`: true} {
		most := strings.Repeat(`{"name":null,"tags":["b","c","d"]},`, 999)
		o, err := parseOptions(t, `{"tags":["a"],"each":[`+most+`{"tags":["b","c","d",`+last+`]}]}`)
		if err != nil {
			t.Fatal(err)
		}
		_, err = c.PushMany(t.Context(), "q", make([][]byte, 1000), o)
		if errors.Is(err, client.ErrTooMany) != tooMany {
			t.Errorf("with %s: %v", last, err)
		}
	}
}

func TestOwnTimes(t *testing.T) {
	t.Parallel()
	const each = `"each":[{"delay":0},{"delay":1.5,"timeout":2},{"delay":null}]`
	want := []command.Own{{Delay: command.Some(0)}, {Delay: command.Some(1500), Timeout: 2 * time.Second}, {}}
	if o, err := parseOptions(t, `{"expires":1.501,`+each+`}`); err != nil || !reflect.DeepEqual(o.Each, want) {
		t.Errorf("%+v, %v", o.Each, err)
	}
	_, err := parseOptions(t, `{"expires":1.5,`+each+`}`)
	if err == nil || !strings.Contains(err.Error(), "payload 1") {
		t.Errorf("a job that expires as it becomes ready: %v", err)
	}
}

func parseOptions(t *testing.T, text string) (client.PushOptions, error) {
	t.Helper()
	var given map[string]any
	if err := json.Unmarshal([]byte(text), &given); err != nil {
		t.Fatal(err)
	}
	return client.ParseOptions(given)
}
