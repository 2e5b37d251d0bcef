package harness

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"os/exec"
	"strings"

	"pogod/internal/link"
)

// QueueCommand runs pogod queue against the node.
func (n *Node) QueueCommand(stdin string, args ...string) (code int, stdout, stderr string) {
	n.T.Helper()
	cmd := n.Command(append([]string{"queue"}, args...)...)
	var out, errs bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(stdin), &out, &errs
	err := n.Within(cmd.Run)
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		n.T.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), out.String(), errs.String()
}

// Done is QueueCommand for what must succeed; it returns the line that it prints.
func (n *Node) Done(args ...string) string {
	n.T.Helper()
	code, out, errs := n.QueueCommand("", args...)
	if code != 0 || errs != "" {
		n.T.Fatalf("pogod queue %q ended with %d: %s%s", args, code, out, errs)
	}
	return strings.TrimSuffix(out, "\n")
}

// Ask makes a request to the admin endpoint.
func (n *Node) Ask(method, path, body string) (status int, answer string) {
	n.T.Helper()
	req, err := http.NewRequestWithContext(n.T.Context(), method, "http://"+n.Admin+path, strings.NewReader(body))
	if err != nil {
		n.T.Fatal(err)
	}
	req.Close = true
	req.Header.Set("Content-Type", "application/json")
	r, err := n.HTTP.Do(req)
	if err != nil {
		n.T.Fatal(err)
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		n.T.Fatal(err)
	}
	return r.StatusCode, string(text)
}

// FailNext takes the next job, which must have that payload, and fails it.
func (k *Caller) FailNext(payload, reason string) {
	k.T.Helper()
	d := k.Next()
	code, _ := k.Call(link.Request(nil, link.Fail).String(d.Queue).String(d.ID).String(reason))
	if d.Payload != payload || code != 1 {
		k.T.Fatalf("%+v, not %q, was failed with %d", d, payload, code)
	}
}
