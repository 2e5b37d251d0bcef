package cli

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/clock"
	"pogod/wshub"
)

// serveHub starts a hub with the apps "a" and "b".
func serveHub(t *testing.T) net.Addr {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	hub, err := wshub.New(wshub.Config{
		Clock: clock.NewFake(noon), Apps: []wshub.App{
			{ID: "a", Key: "ka", Secret: "sa"}, {ID: "b", Key: "kb", Secret: "sb"},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = hub.Serve(ln) }() // ended by Close
	t.Cleanup(hub.Close)
	return ln.Addr()
}

// appA is the app "a" without its secret.
const appA = "[[websocket.app]]\nid = 'a'\nkey = 'ka'\n"

// hubFile writes the configuration of the hub at addr, and returns its path.
func hubFile(t *testing.T, addr net.Addr, apps string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "pogod.toml")
	if err := os.WriteFile(file, fmt.Appendf(nil, "[websocket]\nlisten = %q\n%s", addr, apps), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// The commands ask a real hub.
func TestWS(t *testing.T) {
	t.Parallel()
	addr := serveHub(t)
	file := hubFile(t, addr, appA+"secret = 'sa'\n[[websocket.app]]\nid = 'b'\nkey = 'kb'\nsecret = 'wrong'\n")
	ws, _, err := websocket.DefaultDialer.Dial("ws://"+addr.String()+"/app/ka?protocol=7", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ws.Close() })
	next := func() string {
		t.Helper()
		_ = ws.SetReadDeadline(time.Now().Add(time.Minute))
		_, text, err := ws.ReadMessage()
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	next()
	if err := ws.WriteMessage(websocket.TextMessage,
		[]byte(`{"event":"pusher:subscribe","data":{"channel":"orders"}}`)); err != nil {
		t.Fatal(err)
	}
	next()
	for _, x := range []struct {
		code int
		out  string
		args []string
	}{
		{0, "orders             1", []string{"channels"}},
		{0, `[{"name":"orders","subscription_count":1,"user_count":null}]`, []string{"channels", "--json"}},
		{0, "published to 1 subscriber\n", []string{"publish", "orders", "e", `{"n":1}`}},
		{0, "published to 0 subscribers\n", []string{"publish", "nobody", "e", ""}},
		{1, "answers 400", []string{"publish", "no name", "e", ""}},
		{1, "answers 401: auth_signature", []string{"channels", "--app-id", "b"}},
		{2, `with the id "c": use an id such as "a"`, []string{"top", "--app-id", "c"}},
		{2, "needs a channel, an event and its data", []string{"publish", "x"}},
	} {
		code, out, errs := run(Deps{}, append(append([]string{"ws"}, x.args...), "--config", file)...)
		if code != x.code || !strings.Contains(out+errs, x.out) {
			t.Errorf("%v: %d %s%s, want %d %s", x.args, code, out, errs, x.code, x.out)
		}
	}
	if got, want := next(), `{"event":"e","channel":"orders","data":"{\"n\":1}"}`; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// The commands need the app's secret, and no other variable of the node's environment.
func TestWSSecrets(t *testing.T) {
	t.Parallel()
	addr, secret := serveHub(t), filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("sa\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	const worker = "\n[[worker]]\nenv = { DB = '${NOT_SET_EITHER}' }\n"
	for line, want := range map[string]string{
		"secret_file = '" + secret + "'":    "no channel has subscribers",
		"secret_file = 'nowhere'":           "must be a file that can be read",
		"secret_file = '${NOT_SET}/secret'": "the environment has no variable NOT_SET:",
		"secret = '${NOT_SET}'":             "the environment has no variable NOT_SET:",
	} {
		_, out, errs := run(Deps{}, "ws", "channels", "--config", hubFile(t, addr, appA+line+worker))
		if !strings.Contains(out+errs, want) {
			t.Errorf("%s: %s%s, want %s", line, out, errs, want)
		}
	}
}

func TestWSWithoutAnApp(t *testing.T) {
	t.Parallel()
	code, _, errs := run(Deps{}, "ws", "channels", "--config", hubFile(t, &net.TCPAddr{Port: 1}, ""))
	if code != ExitUsage || !strings.Contains(errs, "has no [[websocket.app]]: name the node's configuration") {
		t.Error(code, errs)
	}
}

// A hub that was asked and did not answer may have published; one that is not there has not.
func TestWSPublishUnanswered(t *testing.T) {
	t.Parallel()
	h := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer h.Close()
	publish := func(addr net.Addr) (code int, out, errs string) {
		return run(Deps{}, "ws", "publish", "orders", "e", "1", "--config", hubFile(t, addr, appA+"secret = 'sa'"))
	}

	code, _, errs := publish(h.Listener.Addr())
	if code != ExitFailed || !strings.Contains(errs, "may have published") {
		t.Error(code, errs)
	}
	if code, _, errs := publish(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1}); code != ExitUnreachable {
		t.Error(code, errs)
	}
}
