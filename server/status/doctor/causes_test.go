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
func answering(docs map[string]string) *patient {
	get := func(_ context.Context, _ config.Admin, route *api.Route, query string, names ...string) ([]byte, error) {
		path := strings.TrimSuffix(route.At(names...)+"?"+query, "?")
		if doc, ok := docs[path]; ok {
			return []byte(doc), nil
		}
		return nil, errors.New("refused")
	}
	cfg := &config.Config{Node: config.Node{Mode: config.ModeDevelopment}} // it needs no backup
	return &patient{Options: Options{Get: get}, cfg: cfg, node: 7}
}

func TestTheMostFrequentReasonsAreNamed(t *testing.T) {
	t.Parallel()
	p := answering(map[string]string{
		"/status": `{"node":{"pid":7},"queues":[{"queue":"mail","failed":10}]}`,
		"/api/v1/queues/mail/failed/reasons": `{"reasons":[{"reason":"no SMTP","count":4},
			{"reason":"no user","count":3},{"reason":"expired","count":2},{"reason":"rare","count":1}]}`,
	})
	p.running(t.Context())

	got := p.all[len(p.all)-1]
	if got.Text != "10 of its jobs have failed; 4 for: no SMTP; 3 for: no user; 2 for: expired" ||
		!strings.Contains(got.Advice, "pogod queue retry mail --all") {
		t.Errorf("%+v", got)
	}
}

func TestAMemberThatIsDownIsNamed(t *testing.T) {
	t.Parallel()
	p := answering(map[string]string{
		"/status": `{"node":{"pid":7},"raft":{"members":[{"id":"5bfe","name":"node2","address":"n2:8083"}]}}`,
	})
	p.running(t.Context())

	if got := p.all[len(p.all)-1]; got.Text != "member node2 5bfe at n2:8083 cannot be reached" {
		t.Errorf("%+v", got)
	}
}
