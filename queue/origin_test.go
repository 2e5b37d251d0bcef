package queue_test

import (
	"errors"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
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
		if got := queue.ParseOrigin(text); got != want {
			t.Errorf("%.40q: %+v, want %+v", text, got, want)
		}
	}
}

func TestABadNamePushesNothing(t *testing.T) {
	t.Parallel()
	c, n, _ := fakeClient(t, queue.Definition{})
	long := strings.Repeat("n", command.MaxName+1)
	for _, name := range []any{"", 7.0, long, []any{}, []any{"a"}, []any{"a", nil}, []any{"a", long}} {
		o, err := queue.ParseOptions(map[string]any{"name": name})
		many, one := err, err
		if err == nil {
			_, many = c.PushMany(t.Context(), "q", [][]byte{nil, nil}, o)
			_, one = c.PushWith(t.Context(), "q", nil, o)
		}
		for _, err := range []error{many, one} {
			if _, is := errors.AsType[queue.OptionError](err); !is || !strings.HasPrefix(err.Error(), "name ") {
				t.Errorf("%.20v: %v", name, err)
			}
		}
	}
	if len(n.proposed) > 0 {
		t.Errorf("%+v", n.proposed)
	}
}
