package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/goleak"

	"pogod/internal/leaktest"
	"pogod/server/cli/local"
	"pogod/server/cli/view"
)

var update = flag.Bool("update", false, "write what the tests see into testdata")

func TestMain(m *testing.M) {
	local.MachineFile, local.MachineSocket = "/nonexistent/pogod.toml", "/nonexistent/pogod.sock"
	local.InstanceRoot = "/nonexistent"
	_ = os.Unsetenv("NO_COLOR") // a test's terminal has colours, whatever the developer's has
	_ = os.Unsetenv("TERM")
	leaktest.Main(m,
		// The runtime's own, since a test asked os/signal for signals.
		goleak.IgnoreTopFunction("os/signal.signal_recv"))
}

var noon = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func golden(t *testing.T, file, got string) {
	t.Helper()
	file = filepath.Join("testdata", file)
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s: got\n%s\nwant\n%s", file, got, want)
	}
}

// run executes a command line and returns its code and output.
func run(d Deps, args ...string) (code int, stdout, stderr string) {
	return runOn(screens{}, d, args...)
}

// runAsInstalled is run with the clock and the time limits that users have.
func runAsInstalled(d Deps, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	d.Stdout, d.Stderr = &out, &errs
	code = Execute(d, args)
	return code, out.String(), errs.String()
}

// screens says what is a terminal.
type screens struct{ stdout, stderr bool }

// runOn is run with terminals.
func runOn(on screens, d Deps, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	d.Stdout, d.Stderr = &out, &errs
	p := newProgram(d)
	p.Now = func() time.Time { return noon }
	p.CompleteWithin = time.Minute // a busy machine may take longer than a shell waits
	p.IsTerminal = func(w io.Writer) bool { return w == &out && on.stdout || w == &errs && on.stderr }
	code = p.execute(context.Background(), args)
	return code, out.String(), errs.String()
}

// outputFor returns what a command prints if its node answers every request with doc.
func outputFor(t *testing.T, doc any, colours view.Paint, args ...string) string {
	t.Helper()
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(doc)
	}))
	defer node.Close()

	code, out, errs := runOn(screens{stdout: bool(colours)}, Deps{}, append(args, "--admin", node.URL)...)
	if code != 0 || errs != "" {
		t.Errorf("%q: %d %s", args, code, errs)
	}
	return out
}

func TestUsage(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"servee"}, `pogod: there is no command "servee": did you mean "serve"?`},
		{[]string{"horizon"}, `pogod: there is no command "horizon": "pogod --help" lists them`},
		{[]string{"cluster", "inti"}, `pogod: there is no command "cluster inti": did you mean "cluster init"?`},
		{
			[]string{"cluster", "horizon"},
			`pogod: there is no command "cluster horizon": "pogod cluster --help" lists them`,
		},
		{[]string{"config", "chek"}, `pogod: there is no command "config chek": did you mean "config check"?`},
		{
			[]string{"config", "check", "a", "b"},
			`pogod: pogod config check takes one file, but got "a b": "pogod config check --help" lists its flags`,
		},
		{
			[]string{"config", "show", "a", "--config", "b"},
			`pogod: the file is named twice, "a" and --config "b": name it once`,
		},
		{
			[]string{"config", "docs", "web"},
			`pogod: pogod config docs takes no argument, but got "web": "pogod config docs --help" lists its flags`,
		},
		{[]string{"cluster", "--jsn"}, `pogod: unknown flag: --jsn: "pogod cluster --help" lists the flags`},
		{
			[]string{"cluster", "init", "now"}, `pogod: pogod cluster init takes no argument, but got "now": ` +
				`"pogod cluster init --help" lists its flags`,
		},
		{
			[]string{"cluster", "token", "--admin", "ftp://x"},
			`pogod: --admin must be a URL, as http://127.0.0.1:8082, or the path of a socket, not "ftp://x"`,
		},
		{[]string{"cluster", "members", "all"}, `pogod: pogod cluster members takes no argument, but got "all": ` +
			`"pogod cluster members --help" lists its flags`},
		{[]string{"cluster", "join", "node1"}, `pogod: pogod cluster join takes an address and a token, ` +
			`as in "pogod cluster join node1:8083 TOKEN": "pogod cluster token" prints one on a member`},
		{
			[]string{"cluster", "join", "http://node1", "t"},
			`pogod: ADDRESS must have a port from 0 to 65535, not "//node1"`,
		},
		{
			[]string{"cluster", "join", "0.0.0.0", "t"},
			`pogod: ADDRESS must be an address that other nodes connect to, such as "node1:8083", not "0.0.0.0:8083"`,
		},
		{
			[]string{"serve", "now"},
			`pogod: pogod serve takes no argument, but got "now": "pogod serve --help" lists its flags`,
		},
		{[]string{"status", "--jsn"}, `pogod: unknown flag: --jsn: "pogod status --help" lists the flags`},
		{
			[]string{"serve", "--config"},
			`pogod: flag needs an argument: --config: "pogod serve --help" lists the flags`,
		},
		{[]string{"--verbose"}, `pogod: unknown flag: --verbose: "pogod --help" lists the flags`},
		{
			[]string{"status", "--admin", "ftp://x"},
			`pogod: --admin must be a URL, as http://127.0.0.1:8082, or the path of a socket, not "ftp://x"`,
		},
		{
			[]string{"status", "--admin", "http://"},
			`pogod: --admin must be a URL, as http://127.0.0.1:8082, or the path of a socket, not "http://"`,
		},
		{
			[]string{"status", "--admin", ""},
			`pogod: --admin must be a URL, as http://127.0.0.1:8082, or the path of a socket, not ""`,
		},
	} {
		code, out, errs := run(Deps{}, c.args...)
		if code != ExitUsage || out != "" || errs != c.want+"\n" {
			t.Errorf("%q: %d %q %q", c.args, code, out, errs)
		}
	}
}
