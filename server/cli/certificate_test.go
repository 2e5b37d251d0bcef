package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"pogod/internal/command"
	"pogod/server/subjects/certificates"
	"pogod/server/web/https"
)

// certified is a node whose cluster has carried out a request by the time of the next list.
type certified struct {
	source
	mu       sync.Mutex // guards the rest
	entries  []https.Entry
	errs     []error // of the next requests
	requests []https.Replacement
}

type catalog struct{ *certified }

func (c *certified) Catalog() certificates.Catalog { return catalog{c} }

func (c catalog) List() ([]https.Entry, error) { return c.entries, nil }

func (c catalog) Replace(_ context.Context, r https.Replacement) (e https.Entry, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = append(c.requests, r)
	if len(c.errs) > 0 {
		err, c.errs = c.errs[0], c.errs[1:]
	}
	return https.Entry{Domain: r.Domain, Replacing: true}, err
}

func TestCertificateCommands(t *testing.T) {
	t.Parallel()
	own := []https.Entry{
		{Domain: "failing.test", Replacing: true, Failure: "no \x1b[2Jchallenge"},
		{Domain: "held.test", Replacing: true, Held: true, NextOrder: noon},
		{Domain: "shop.test", Configured: true, Serial: "0a", Expires: noon},
		{Domain: "slow.test"}, // as if the request had not arrived
	}
	for _, c := range []struct {
		args     string
		entries  []https.Entry
		errs     []error
		code     int
		says     string
		requests string
	}{
		{"ls", own, nil, 0, "being replaced", ""},
		{"ls", nil, nil, 0, "there are no certificates", ""},
		{"replace", own, nil, 2, "either domains or --all", ""},
		{"replace shop.test --all", own, nil, 2, "either domains or --all", ""},
		{"replace https://shop.test", own, nil, 2, "is not a name", ""},
		{"replace shop.test shoq.test", own, nil, 1, "no domain shoq.test, so nothing was changed", ""},
		{"replace --all", nil, nil, 1, "nothing to replace", ""},
		{"replace SHOP.test. shop.test", own, nil, 0, "shop.test has a new key: its certificate 0a", "shop.test false"},
		{"replace --all --revoke", own, nil, 0, "does not have failing.test, held.test, slow.test", "shop.test true"},
		{"replace --all --wait 0s", own[:2], nil, 0, "will get a new key", "failing.test false, held.test false"},
		{"replace failing.test", own, nil, 1, "failing.test still has its old key: no ", "failing.test false"},
		{"replace held.test", own, nil, 1, "wants no order before", "held.test false"},
		{"replace slow.test --revoke --wait 800ms", own, nil, 1, "The cluster goes on", "slow.test true"},

		// All tries have one id, and so count as one request.
		{
			"replace shop.test --json", own,
			[]error{command.ErrOutcomeUnknown, command.ErrNotAccepted},
			0, `"serial":"0a"`, "shop.test false",
		},
	} {
		t.Run(c.args, func(t *testing.T) {
			t.Parallel()
			node := &certified{entries: c.entries, errs: c.errs}
			args := append(strings.Fields("certificate "+c.args), "--admin", serveOpen(t, node, nil).Addr().String())
			code, out, errs := run(Deps{}, args...)

			node.mu.Lock()
			defer node.mu.Unlock()
			var requests []string
			for _, r := range slices.Compact(node.requests) {
				requests = append(requests, fmt.Sprint(r.Domain, " ", r.Revoke))
			}
			if code != c.code || !strings.Contains(out+errs, c.says) || strings.Contains(out+errs, "\x1b") ||
				strings.Join(requests, ", ") != c.requests {
				t.Errorf("%d, %q: %s%s", code, requests, out, errs)
			}
		})
	}
}
