package admin

import (
	"strings"
	"testing"

	"pogod/server/admin/admintest"
	"pogod/server/api"
)

var correctPath = admintest.QueuePath("mail", "jobs", "1-2", "correct")

func TestOnlyAnAdminWritesAPayload(t *testing.T) {
	t.Parallel()
	const body = `{"payload":"a secret"}`
	log, node := &journal{}, newComplete(false, nil)
	s, headers := serveComplete(t, node, log)
	socket := serveApp(t, node, log)

	for _, sender := range []string{
		headers[api.RoleApp], headers[api.RoleRead], headers[api.RoleOperate],
		signedIn(t, s, "token", tokenIn(headers[api.RoleAdmin])), headers[api.RoleAdmin] + passing("operate"),
	} {
		expect(t, s, 403, "POST", correctPath, sender, body)
	}
	expect(t, socket, 403, "POST", correctPath, asJSON, body)
	expect(t, socket, 403, "POST", correctPath, asJSON+passing("operate"), body)
	expect(t, socket, 400, "POST", correctPath, asJSON+passing("admin"), body)

	// The other ways to run a job again take no payload, not even from an admin.
	expect(t, s, 400, "POST", admintest.QueuePath("mail", "jobs", "1-2", "rerun"), headers[api.RoleAdmin], body)
	expect(t, s, 400, "POST", admintest.QueuePath("mail", "failed", "1-2", "retry"), headers[api.RoleAdmin], body)
	if node.calls != nil {
		t.Fatalf("done: %q", node.calls)
	}

	expect(t, s, 200, "POST", correctPath, headers[api.RoleAdmin], body)
	text := log.String()
	if !strings.Contains(text, "payload_bytes=8 new_job=8-9") || strings.Contains(text, "secret") {
		t.Errorf("the log is %s", text)
	}
}

func TestBodyOfACorrection(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, &journal{})

	for _, body := range []string{
		"", "{}", "null", `"text"`, `{"payload":null}`, `{"payload":{}}`, `{"payload":"x","priority":9}`,
		"{\"payload\":\"\xff\"}", `{"payload":"\ud800"}`, `{"payload":"%","base64":true}`,
	} {
		expect(t, s, 400, "POST", correctPath, headers[api.RoleAdmin], body)
	}
	if node.calls != nil {
		t.Fatalf("done: %q", node.calls)
	}

	long := `{"payload":"` + strings.Repeat("x", 2*api.ShortBody) + `"}`
	for _, body := range []string{`{"payload":""}`, `{"payload":"AA==","base64":true}`, long} {
		expect(t, s, 200, "POST", correctPath, headers[api.RoleAdmin], body)
	}
}
