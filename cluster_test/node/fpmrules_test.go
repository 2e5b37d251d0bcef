//go:build php && pages

package node_test

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// ruleUsers all have the password "secret".
const ruleUsers = `ann:$2y$05$Za9uvWZVmeIGy26.ObHrSORHuhP2f5E/4Jrw1xNqLkE8NZ9WahLae
bob:$apr1$bn41sHQ.$2XcighRZ1iyqB.fLnva94.
eve:{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=
`

func loginOf(user, password string) string {
	return "\nAuthorization: Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
}

// ruleCases have a request, and a part of its answer. A request may begin with its host.
var ruleCases = [][2]string{
	{"GET /data/a.txt", "403 by server"},
	{"HEAD /data/a.txt", "403 by server"},
	{"POST /data/run.php", "403 by server"},
	{"GET /data/run.php/a.txt", "403 by server"},
	{"GET /data", "403 by server"},
	{"GET /data/", "403 by server"},
	{"GET /data/none", "403 by server"},
	{"GET //data//a.txt", "403 by server"},
	{"GET /%64ata/a.txt", "403 by server"},
	{"GET /data%2Fa.txt", "403 by server"},
	{"GET /bare/../data/./a.txt", "403 by server"},
	{"GET /bare/%2e%2e/data/a.txt", "403 by server"},
	{"GET http://shop.example/data/a.txt", "403 by server"},
	{"GET /data/../file.txt", "0123456789"},
	{"GET /database", "200 by PHP"},
	{"GET /Data/a.txt", "200 by PHP"},
	{"GET /%2564ata/a.txt", "200 by PHP"},
	{"GET /bare/dump.sql", "403 by server"},
	{"GET /bare/dump.sq%6C?a", "403 by server"},
	{"GET /?dump.sql", "200 by PHP"},
	{"GET /hidden/a.txt", "404 by server"},
	{"GET /hidden/open.txt", "\n\nhidden/open.txt"},
	{"GET /hidden/open.txt/../a.txt", "404 by server"},
	{"GET /forum/1", "410 by server"},
	{"GET /uploads/run.php", "403 by server"},
	{"POST /uploads/run.php/a.png", "403 by server"},
	{"GET /uploads/run%2Ephp", "403 by server"},
	{"GET /uploads/", "403 by server"},
	{"GET /uploads/a.txt", "\n\nuploads/a.txt"},
	{"GET /uploads/none.png", "200 by PHP"},
	{"GET /readonly/a", "200 by PHP"},
	{"POST /readonly/a", "403 by server"},
	{"DELETE /readonly/a", "403 by server"},

	{"www GET /", "Location: https://shop.example/\n"},
	{"www GET /a%20b/c%2Fd?e=%26", "Location: https://shop.example/a%20b/c%2Fd?e=%26\n"},
	{"WWW POST /data/a.txt", "301 by server"},
	{"GET /old/a/b", "Location: /new/a/b\n"},
	{"GET /old/", "Location: /new/\n"},
	{"GET /old/a?b=c", "Location: /new/a?b=c\n"},
	{"GET /old//a/../b", "Location: /new/b\n"},
	{"GET /older", "200 by PHP"},
	{"GET /item/17.html", "302 by server\nLocation: /items?id=17\n"},
	{"GET /item/17.html?a=b", "Location: /items?id=17&a=b\n"},
	{"GET /item/x.html", "200 by PHP"},
	{"POST /form?a", "308 by server\nLocation: https://forms.example/\n"},

	{"GET /wiki/Main_Page", `{"title":"Main_Page"},"/wiki/Main_Page","/index.php"`},
	{"GET /wiki/A/B?action=edit", `{"title":"A/B","action":"edit"},"/wiki/A/B?action=edit"`},
	{"GET /wiki/A?title=B", `{"title":"B"}`},
	{"GET /wiki/A%26B%3DC", `{"title":"A&B=C"}`},
	{"GET /wiki/C%2B%2B", `{"title":"C++"}`},
	{"GET /wiki/Gr%C3%B6%C3%9Fe%20X", `{"title":"Größe X"}`},
	{"GET /wiki/a%3Fb%23c%25", `{"title":"a?b#c%"}`},
	{"POST /wiki/A", `{"title":"A"}`},
	{"GET http://shop.example/wiki/A?b", `{"title":"A","b":""},"/wiki/A?b"`},
	{"GET /plain/a?b=c", `{"only":"a"},"/plain/a?b=c"`},
	{"GET /plain/a/b", `[[],"/plain/a/b"`},
	{"GET /info/a/b?c", `"/index.php","/a/b"`},
	{"GET /v2/style.css", "p {}"},
	{"GET /v2/file.txt\nRange: bytes=2-4", "bytes 2-4/10"},
	{"GET /v2/manual/", "<p>the manual"},
	{"GET /v2/data/a.txt", "403 by server"},
	{"GET /v2/uploads/run.php", "403 by server"},
	{"GET /thumbs/a.txt", "\n\nthumbs/a.txt"},
	{"GET /thumbs/b.png?w=9", `{"thumb":"b.png","w":"9"}`},

	{"GET /", "X-Content-Type-Options: nosniff\n\n"},
	{"GET /file.txt", "X-Content-Type-Options: nosniff\n"},
	{"GET /?fail", "404 by PHP"},
	{"GET /build/a.txt", "Cache-Control: max-age=60\n"},
	{"GET /build/a.txt\nIf-None-Match: *", "304 by server\nCache-Control: max-age=60\n"},
	{"GET /build/none.txt?fail", "404 by PHP\nContent-Type"},
	{"GET /api/a", "Access-Control-Allow-Origin: https://app.example\n"},
	{"PUT /api/a?fail", "404 by PHP\nAccess-Control-Allow-Origin"},
	{"OPTIONS /api/a", "204 by server\nAccess-Control-Allow-Methods: GET, PUT\n"},

	{"GET /members/a.txt", `Www-Authenticate: Basic realm="Restricted"`},
	{"GET /members/a.txt" + loginOf("ann", "secret"), "Cache-Control: private\n"},
	{"GET /members/a.txt" + loginOf("bob", "secret"), "\n\nmembers/a.txt"},
	{"GET /members/a" + loginOf("eve", "secret"), `"eve"]`},
	{"GET /members/a.txt" + loginOf("ann", "Secret"), "401 by server"},
	{"GET /members/a.txt" + loginOf("Ann", "secret"), "401 by server"},
	{"GET /members/a.txt" + loginOf("", ""), "401 by server"},
	{"GET /members/a.txt\nAuthorization: Bearer a", "401 by server"},
	{"GET /members/a.txt\nAuthorization: Basic !", "401 by server"},
	{"GET /local/a", "200 by PHP"},
	{"GET /local/a\nX-Forwarded-For: 192.0.2.1", "403 by server"},
	{"GET /office/a", "403 by server"},
	{"GET /office/a\nX-Forwarded-For: 10.1.2.3", "200 by PHP"},
	{"GET /office/a\nX-Forwarded-For: 10.1.2.3, 192.0.2.1", "403 by server"},
	{"GET /either/a", "401 by server"},
	{"GET /either/a\nX-Forwarded-For: 10.1.2.3", "200 by PHP"},
	{"GET /either/a" + loginOf("bob", "secret"), "200 by PHP"},
	{"staging GET /", `Basic realm="Staging"`},
	{"staging GET /file.txt" + loginOf("ann", "secret"), "0123456789"},
	{"staging GET /up", "200 by PHP"},
	{"staging GET /.well-known/acme-challenge/token", "\n\n.well-known/acme-challenge/token"},
}

const rulePage = `header('X-Debug: 1');
	http_response_code(isset($_GET['fail']) ? 404 : 200);
	show($_GET, $_SERVER['REQUEST_URI'], $_SERVER['SCRIPT_NAME'], $_SERVER['PATH_INFO'], $_SERVER['REMOTE_USER']);`

// TestFPMRules is TestFPMSameAnswers for a site with rules, and a file for nginx that says the same.
func TestFPMRules(t *testing.T) {
	needFPM(t)
	app := newPageApp(t)
	harness.WriteFile(t, filepath.Join(app, "users"), []byte(ruleUsers))
	for _, name := range strings.Fields(`data/a.txt data/run.php bare/dump.sql hidden/a.txt hidden/open.txt
		uploads/a.txt uploads/run.php uploads/index.php thumbs/a.txt build/a.txt members/a.txt
		.well-known/acme-challenge/token`) {
		path := filepath.Join(app, "public", name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		harness.WriteFile(t, path, []byte(name))
	}

	var cases []pageCase
	for _, c := range ruleCases {
		head, host := c[0], ""
		if first, rest, _ := strings.Cut(head, " "); strings.Contains("www WWW staging", first) {
			head, host = rest, first+"."
		}
		request := strings.Replace(ask(head, ""), "Host: ", "Host: "+host, 1)
		page := pageCase{name: c[0], request: request, php: rulePage, want: c[1]}
		if strings.Contains(head, "/uploads/") && strings.HasPrefix(page.want, "403") {
			page.differs, page.ours = oneScript, `"/index.php"` // there, no upload would run anyway
		}
		cases = append(cases, page)
	}

	rules := strings.ReplaceAll(string(harness.ReadFile(t, "../testdata/fpm/rules.toml")), "{app}", app)
	comparePages(t, app, "nginx-rules.conf", "trusted_proxies = [\"127.0.0.1\"]\n"+rules, cases)
}
