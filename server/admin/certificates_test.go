package admin

import (
	"io"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/server/api"
	"pogod/server/web/https"
)

func TestReplaceCertificate(t *testing.T) {
	t.Parallel()
	const shop = `{"domain": "shop.test"}`
	for _, c := range []struct {
		body   string
		err    error
		status int
		call   string
	}{
		{`{"domain": " Bücher.Test. ", "revoke": true, "id": "a"}`, nil, 200, "replace {xn--bcher-kva.test true a}"},
		{`{}`, nil, 400, ""},
		{`{"domain": "https://shop.test"}`, nil, 400, ""},
		{`{"domain": "shop.test", "revoke": "yes"}`, nil, 400, ""},
		{`{"domain": "shop.test", "revoked": true}`, nil, 400, ""},
		{`{"domain": "shop.test", "id": "` + strings.Repeat("x", 64+1) + `"}`, nil, 400, ""},
		{shop, https.ErrUnknown, 404, "replace {shop.test false }"},
		{shop, command.ErrNotAccepted, 503, "replace {shop.test false }"},
		{shop, command.ErrOutcomeUnknown, 504, "replace {shop.test false }"},
	} {
		node := newComplete(false, c.err)
		s, headers := serveComplete(t, node, io.Discard)
		r, body := send(t, s, request("POST", api.ReplaceCertificate.Path, headers[api.RoleAdmin], c.body))
		if r.StatusCode != c.status || strings.Join(node.calls, "") != c.call {
			t.Errorf("%s, %v: %d %s, done: %q", c.body, c.err, r.StatusCode, body, node.calls)
		}
	}
}
