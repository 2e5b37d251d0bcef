package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"pogod/server/api"
)

// reconfiguring is a source that reads its configuration again.
type reconfiguring struct {
	source
	done api.Reconfigured
	err  error
}

func (r reconfiguring) Reconfigure(_ context.Context, allQueues bool) (api.Reconfigured, error) {
	if allQueues {
		return api.Reconfigured{Applied: []string{"all queues"}}, nil
	}
	return r.done, r.err
}

func TestConfigReload(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		done       api.Reconfigured
		err        error
		code       int
		out, errs  string
		json       string
		jsonStderr string
	}{
		{
			done: api.Reconfigured{
				Applied: []string{"[node] log_level", `[[worker]] "mail" processes`},
				Restart: []string{"[web] listen"}, Notes: []string{"a note"},
			},
			out: "applied       [node] log_level\napplied       [[worker]] \"mail\" processes\n" +
				"needs restart [web] listen\n", errs: "pogod: a note\n",
			json: `{"applied":["[node] log_level","[[worker]] \"mail\" processes"],"restart":["[web] listen"],` +
				`"notes":["a note"]}` + "\n",
		},
		{
			out:  "nothing has changed; the PHP hosts were reloaded\n",
			json: `{"applied":[],"restart":[],"notes":[]}` + "\n",
		},
		{
			err: fmt.Errorf("%w: pogod.toml:2:1: unknown key", api.ErrConfig), code: 1,
			errs: "answers 422: the configuration was not reloaded, the old one stays in effect: " +
				"pogod.toml:2:1: unknown key\n",
		},
	} {
		a := serveOpen(t, reconfiguring{source{s: bareStatus()}, c.done, c.err}, nil)
		code, out, errs := run(Deps{}, "config", "reload", "--admin", a.Addr().String())
		if code != c.code || out != c.out || !strings.HasSuffix(errs, c.errs) || errs != "" && c.errs == "" {
			t.Errorf("%d\n%s%s", code, out, errs)
		}
		code, out, _ = run(Deps{}, "config", "reload", "--json", "--admin", a.Addr().String())
		if code != c.code || out != c.json {
			t.Errorf("%d %q", code, out)
		}
		code, out, _ = run(Deps{}, "config", "reload", "--queues", "--admin", a.Addr().String())
		if code != 0 || out != "applied       all queues\n" {
			t.Errorf("%d %q", code, out)
		}
	}
}
