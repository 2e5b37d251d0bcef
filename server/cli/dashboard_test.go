package cli

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os/user"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/admin"
	"pogod/server/api"
)

// withDashboard serves a node's endpoint on a port and on a socket.
func withDashboard(t *testing.T, access admin.Access) (address, socket string) {
	t.Helper()
	listen := func(network, address string) *admin.Server {
		ln, err := net.Listen(network, address)
		if err != nil {
			t.Fatal(err)
		}
		return newAdmin(ln, source{}, nil)
	}

	tcp, own := listen("tcp", "127.0.0.1:0"), listen("unix", filepath.Join(t.TempDir(), "s"))
	tcp.SetAccess(access)
	own.SignInAt(tcp)
	start(t, tcp)
	start(t, own)
	return tcp.Addr().String(), own.Addr().String()
}

// follow signs in with a link, as the page does.
func follow(t *testing.T, link string) (s api.Session) {
	t.Helper()
	page, code, _ := strings.Cut(strings.TrimSpace(link), "#/sign-in?code=")
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	r, err := client.Post(page+"api/v1/session", "application/json", strings.NewReader(`{"code":"`+code+`"}`))
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()

	if err := json.NewDecoder(r.Body).Decode(&s); err != nil || r.StatusCode != http.StatusOK {
		t.Fatal(link, r.Status, err)
	}
	return s
}

func TestDashboardPrintsALinkThatSignsIn(t *testing.T) {
	t.Parallel()
	address, socket := withDashboard(t, admin.Access{})
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}

	code, out, errs := run(Deps{}, "dashboard", "--admin", socket)
	if code != 0 || !strings.Contains(errs, fmt.Sprintf("ssh -N -L %s:%[1]s ", address)) {
		t.Fatal(code, out, errs)
	}
	if s := follow(t, out); s.Name != me.Username || s.Role != "operate" {
		t.Errorf("%+v", s)
	}

	var doc dashboardLink
	_, out, errs = run(Deps{}, "dashboard", "--admin", socket, "--role", "Read", "--json")
	err = json.Unmarshal([]byte(out), &doc)
	if err != nil || errs != "" || doc.Role != "read" || doc.ExpiresAt == nil {
		t.Fatal(err, out, errs)
	}
	if s := follow(t, doc.URL); s.Role != "read" {
		t.Errorf("%+v", s)
	}
}

func TestDashboardAddresses(t *testing.T) {
	t.Parallel()
	token, hash := api.NewToken()
	reader, err := api.NewBearer("ada", "read", hash)
	if err != nil {
		t.Fatal(err)
	}
	address, socket := withDashboard(t, admin.Access{Bearers: []api.Bearer{reader}})
	named := strings.Replace(address, "127.0.0.1", "localhost", 1)
	openAddress, openSocket := withDashboard(t, admin.Access{Open: true})

	for _, c := range []struct {
		args      string
		code      int
		out, errs string // the beginning of one, and a part of the other
	}{
		{openSocket, 0, "http://" + openAddress + "/\n", "without signing in"},
		{socket + " --url https://ops.example/pogod", 0, "https://ops.example/pogod/#/sign-in?code=", "role operate"},
		{socket + " --url localhost:9000/#/queues", 0, "http://localhost:9000/#/sign-in?code=", "works once"},
		{openSocket + " --url h/#/jobs?q=a%26b", 0, "http://h/#/jobs?q=a%26b\n", "without signing in"},
		{named + " --token " + token, 0, "http://" + named + "/#/sign-in?code=", "role read"},
		{address + " --role operate --token " + token, 1, "", "cannot make a link for operate"},
		{address, 1, "", "a token is needed"},
		{socket + " --role admin", 2, "", "--role must be read or operate"},
		{socket + " --url ftp://ops.example", 2, "", "--url must be a URL"},
	} {
		code, out, errs := run(Deps{}, strings.Fields("dashboard --admin "+c.args)...)
		if code != c.code || !strings.HasPrefix(out, c.out) || !strings.Contains(errs, c.errs) ||
			code != 0 && out != "" {
			t.Errorf("%s: %d %s%s", c.args, code, out, errs)
		}
	}
}
