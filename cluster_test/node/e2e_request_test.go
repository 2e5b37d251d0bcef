//go:build php

package node_test

import (
	"net/url"
	"path/filepath"
	"strings"
	"testing"
)

// TestE2ERequest holds what a page reads of its request, and the status that it answers, to the values
// of php-fpm behind nginx. All requests of a mode meet one process.
func TestE2ERequest(t *testing.T) {
	t.Parallel()
	for mode, keys := range map[string]string{"classic": "", "worker": `worker = "public/index.php"`} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			app, err := filepath.Abs("../testdata/request")
			if err != nil {
				t.Fatal(err)
			}
			s := newSite(t, app, "")
			s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n"+keys+"\n")
			s.rewrite(t, "[php]\n", "[php]\n"+`ini = { variables_order = "EGPCS", display_errors = 0, `+
				`default_mimetype = "text/plain", default_charset = "ISO-8859-1", `+
				`max_input_vars = 10, max_file_uploads = 1, max_input_nesting_level = 2, post_max_size = "1K" }`+"\n")
			s.Env = append(s.Env, "SHOP=books", "HTTPS=on")
			s.serve(t)

			checkVariables(t, s)
			checkDefaultType(t, s)
			checkStatus(t, s)
			checkLargeInput(t, s)
			if mode == "classic" {
				checkClassicState(t, s)
			} else {
				checkWorkerState(t, s)
			}
		})
	}
}

// wantBody sends a request made by ask, and compares the body of its answer.
func wantBody(t *testing.T, s *site, head, want string) {
	t.Helper()
	if _, got, _ := strings.Cut(s.raw(t, ask(head, "")), "\r\n\r\n"); got != want {
		t.Errorf("%s\n got %s\nwant %s", head, got, want)
	}
}

func checkVariables(t *testing.T, s *site) {
	t.Helper()
	// The page shows $_SERVER, getenv(name), getenv(), filter_input, getenv(name, true) and what a child sees.
	sent := func(value string) string { return "[" + strings.Repeat(`"`+value+`",`, 4) + "false,null]" }
	const absent = "[null,false,null,null,false,null]"
	for _, c := range []struct{ path, name, headers, want string }{
		{"/", "SERVER_ADDR", "", sent("127.0.0.1")},
		{"/", "REQUEST_METHOD", "", sent("GET")},
		{"/", "REDIRECT_STATUS", "", sent("200")},
		{"/", "SERVER_SOFTWARE", "", sent("FrankenPHP (pogod, like nginx)")},
		{"/a|b", "REQUEST_URI", "", sent("/a|b?do=variable&name=REQUEST_URI")},
		{"/index.php/a%20b", "PATH_INFO", "", sent("/a b")},
		{"/", "PATH_INFO", "", sent("")},
		{"/", "HTTP_X_USER", "X-User: ada", sent("ada")},
		{"/", "HTTP_X_USER", "", absent},
		{"/", "HTTP_COOKIE", "Cookie: a=1\nCookie: b=2", sent("a=1; b=2")},
		{"/", "HTTP_PROXY", "Proxy: elsewhere", absent},
		{"/", "REMOTE_USER", "Authorization: Basic YWRhOnNlY3JldA==", sent("ada")},
		{"/", "PHP_AUTH_PW", "Authorization: Basic YWRhOnNlY3JldA==", `["secret",false,null,null,false,null]`},
		{"/", "REMOTE_USER", "", sent("")},
		{"/", "PHP_SELF", "", `["/index.php",false,null,"/index.php",false,null]`},
		{"/", "SHOP", "", `["books","books","books",null,"books","books"]`},
		{"/", "HTTPS", "", `["on","on","on",null,"on","on"]`},
	} {
		wantBody(t, s, "GET "+c.path+"?do=variable&name="+c.name+"\n"+c.headers, c.want)
	}

	if got := s.raw(t, "GET /?do=variable&name=HTTP_HOST HTTP/1.0\r\n\r\n"); !strings.HasSuffix(got, absent) {
		t.Errorf("HTTP_HOST of a request without Host:\n%s", got)
	}

	got := s.raw(t, "GET /?do=variable&name=SERVER_NAME#fragment HTTP/1.0\r\nHost: SHOP.example:81\r\n\r\n")
	if !strings.HasSuffix(got, sent("shop.example")) {
		t.Errorf("SERVER_NAME of a Host with capitals, asked for before a fragment:\n%s", got)
	}

	wantBody(t, s, "GET /?do=names\nX-B: 1\nX-A: 1", "Connection Content-Length Content-Type Host X-A X-B")
	wantBody(t, s, "GET /?do=headers&name=Host", `"shop.example"`)
	wantBody(t, s, "GET /?do=headers&name=Content-Type", `""`)
	wantBody(t, s, "GET /?do=headers&name=Content-Type\nContent-Type: mine", `"mine"`)
}

func checkDefaultType(t *testing.T, s *site) {
	t.Helper()
	got := s.raw(t, ask("GET /?do=headers&name=Host", ""))
	if !strings.Contains(got, "Content-Type: text/plain; charset=ISO-8859-1") {
		t.Errorf("default_mimetype and default_charset do not apply:\n%s", got)
	}
	if got := s.raw(t, ask("GET /?do=status&set[]=Content-Type:", "")); strings.Contains(got, "Content-Type") {
		t.Errorf("an empty Content-Type asks for none:\n%s", got)
	}
}

func checkStatus(t *testing.T, s *site) {
	t.Helper()
	for steps, want := range map[string]string{
		"Status: 401 Who is it":            "401",
		"status:403|Status: 404":           "403",
		"Status: 401|404":                  "401",
		"Status: 401|exit":                 "401",
		"Status: 401|HTTP/1.1 404 No":      "404",
		"Status: 401|HTTP/1.1 200 OK":      "401",
		"Status: 200|throw":                "500",
		"Status: 200|Location: /elsewhere": "200",
		"Location: /elsewhere|200":         "302",
		"Location: /elsewhere|201":         "201",
		"HTTP/2 404":                       "404",
		"HTTP/1.1 404 No|200":              "200",
		"Status: soon":                     "502",
		"Status: 40":                       "502",
		"Status: 4011":                     "502",
		"Status: 103":                      "502",
		"Status:":                          "502",
	} {
		query := url.Values{"do": {"status"}, "set[]": strings.Split(steps, "|")}
		head, body, _ := strings.Cut(s.raw(t, ask("GET /?"+query.Encode(), "")), "\r\n\r\n")
		failed := want[0] == '5'
		if !strings.HasPrefix(head, "HTTP/1.1 "+want) || strings.Contains(head, "Status:") || (body == "body") == failed {
			t.Errorf("%s: want %s, got\n%s\n%s", steps, want, head, body)
		}
	}
}

// checkLargeInput sends forms over each of PHP's limits to a page whose error handler throws.
func checkLargeInput(t *testing.T, s *site) {
	t.Helper()
	const (
		fields = "application/x-www-form-urlencoded"
		file   = "--b\r\nContent-Disposition: form-data; name=\"f[]\"; filename=\"f\"\r\n\r\ntext\r\n"
	)
	for _, c := range []struct{ kind, body, want string }{
		{fields, strings.Repeat("a[]=1&", 20), "1 fields, 0 files, PHP Request Startup: Input variables exceeded 10"},
		{fields, "a=" + strings.Repeat("x", 2000), "0 fields, 0 files, PHP Request Startup: POST Content-Length"},
		{fields, "a[b][c][d]=1", "Input variable nesting level exceeded 2"},
		{"multipart/form-data; boundary=b", file + file + "--b--\r\n", "Maximum number of allowable file uploads"},
		{"multipart/form-data", "text", "Missing boundary"},
		{fields, "a=1", "1 fields, 0 files, no warning"},
	} {
		got := s.raw(t, ask("POST /?do=input\nContent-Type: "+c.kind, c.body))
		if !strings.Contains(got, c.want) || !strings.HasSuffix(got, ", the handler is back") {
			t.Errorf("%.40q: want %q, got\n%s", c.body, c.want, got)
		}
	}
}

// What the page shows of its process: variables, those of a child, directory, umask, locale and time zone.
const (
	freshState   = `[false,"books",",books,","public",false,"C",false]`
	changedState = `["ada",false,"ada,,","usr",true,"C.UTF-8",true]`
)

func checkClassicState(t *testing.T, s *site) {
	t.Helper()
	wantBody(t, s, "GET /?do=env", `["books","GET"]`)
	wantBody(t, s, "GET /?do=change", changedState+" ada")
	wantBody(t, s, "GET /?do=state", freshState)
}

// A worker keeps its state until its script ends, and its $_ENV has nothing of a request.
func checkWorkerState(t *testing.T, s *site) {
	t.Helper()
	wantBody(t, s, "GET /?do=env", `["books",null]`)
	wantBody(t, s, "GET /?do=change", changedState)
	wantBody(t, s, "GET /?do=state", changedState)
	wantBody(t, s, "GET /?do=exit", " ada")
	wantBody(t, s, "GET /?do=state", freshState)
}
