package doctor

import (
	"context"
	"errors"
	"strings"
	"testing"

	"pogod/server/api"
	"pogod/server/config"
)

// answering returns the examination of a node that has these documents, by path, and refuses all else.
func answering(docs map[string]string) *checker {
	get := func(_ context.Context, _ config.Admin, route *api.Route, query string, names ...string) ([]byte, error) {
		path := strings.TrimSuffix(route.At(names...)+"?"+query, "?")
		if doc, ok := docs[path]; ok {
			return []byte(doc), nil
		}
		return nil, errors.New("refused")
	}
	cfg := &config.Config{Node: config.Node{Mode: config.ModeDevelopment}} // it needs no backup
	return &checker{Options: Options{Get: get}, cfg: cfg, node: 7}
}

func TestTheMostFrequentReasonsAreNamed(t *testing.T) {
	t.Parallel()
	p := answering(map[string]string{
		"/status": `{"node":{"pid":7},"problems":[
			{"kind":"failed_jobs","name":"mail","text":"10 have failed","advice":"retry them"}]}`,
		"/api/v1/queues/mail/failed/reasons": `{"reasons":[{"reason":"no SMTP","count":4},
			{"reason":"no user","count":3},{"reason":"expired","count":2},{"reason":"rare","count":1}]}`,
	})
	p.running(t.Context(), p.askNode(t.Context()))

	got := p.all[len(p.all)-1]
	if got.Text != "10 have failed; 4 for: no SMTP; 3 for: no user; 2 for: expired" ||
		got.Advice != "retry them" {
		t.Errorf("%+v", got)
	}
}

func TestDoctorJudgesNoStatusByItself(t *testing.T) {
	t.Parallel()
	p := answering(map[string]string{"/readyz": "{}", "/status": `{
		"node":{"pid":7},"notes":["a note"],"raft":{"members":[{"id":"down"}]},"queues":[{"queue":"mail","failed":3}],
		"problems":[{"kind":"toast","about":"toaster","level":"problem","text":"it burns","detail":"rye"}]}`})
	p.running(t.Context(), p.askNode(t.Context()))

	want := api.Finding{Check: "toaster", Level: api.Broken, Text: "it burns: rye", Advice: "do what the line says"}
	if len(p.all) != 2 || p.all[0].Level != api.OK || p.all[1] != want {
		t.Errorf("%+v", p.all)
	}
}
