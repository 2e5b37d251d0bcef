package admin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/server/api"
)

// reconfiguring is a Source that can read its configuration again.
type reconfiguring struct {
	*fake
	calls chan struct{} // a value for each call
	done  api.Reconfigured
	err   error
}

func (r reconfiguring) Reconfigure(ctx context.Context, _ bool) (api.Reconfigured, error) {
	r.calls <- struct{}{}
	if _, bounded := ctx.Deadline(); !bounded {
		return r.done, errors.New("nothing bounds it")
	}
	return r.done, r.err
}

func TestConfigReload(t *testing.T) {
	t.Parallel()
	request := func(headers, body string) string {
		return strings.Replace(post(headers, body), api.CreateJoinToken.Path, api.ReloadConfig.Path, 1)
	}
	src := reconfiguring{
		&fake{}, make(chan struct{}, 100),
		api.Reconfigured{Applied: []string{"[web] processes"}, Restart: []string{"[web] listen"}},
		nil,
	}
	s := serve(t, src)
	r, body := send(t, s, request(asJSON, ""))
	if r.StatusCode != 200 || body != `{"applied":["[web] processes"],"restart":["[web] listen"],"notes":[]}` ||
		len(src.calls) != 1 {
		t.Error(r.StatusCode, body, len(src.calls))
	}

	for text, code := range map[string]int{
		request("", ""): 415,
		request(asJSON+"Origin: https://evil.example\r\n", ""):                  403,
		request(asJSON, `{"a":1}`):                                              400,
		"GET " + api.ReloadConfig.Path + " HTTP/1.1\r\nHost: localhost\r\n\r\n": 405,
	} {
		if r, body := send(t, s, text); r.StatusCode != code || len(src.calls) != 1 {
			t.Error(r.StatusCode, body, text)
		}
	}

	for err, code := range map[error]int{
		fmt.Errorf("%w: pogod.toml:2:1: unknown key", api.ErrConfig):      422,
		fmt.Errorf("%w yet: %w", api.ErrConfig, context.DeadlineExceeded): 503,
	} {
		src.err = err
		r, body := send(t, serve(t, src), request(asJSON, ""))
		if r.StatusCode != code || !strings.Contains(body, err.Error()) {
			t.Error(r.StatusCode, body)
		}
	}
	if r, body := send(t, serve(t, &fake{}), request(asJSON, "")); r.StatusCode != 409 {
		t.Error(r.StatusCode, body)
	}
}
