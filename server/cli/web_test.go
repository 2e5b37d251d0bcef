package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestWebExplain(t *testing.T) { // not parallel: it changes the working directory
	laid(t, map[string]string{
		"public/index.php": "", "public/a.css": "", "public/up/a.php": "", "public/docs/index.html": "",
		"users":      "ann:{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=",
		"unset.toml": "[[web.rule]]\nallow = '${NOT_SET_ANYWHERE}'\n",
		"named.toml": "[web]\ndomains = ['shop.example']\n",
		"https.toml": "[[web.rule]]\nredirect = 'https://$host$path'\n",
		"pogod.toml": `[[web.rule]]
host = "www.shop.example"
redirect = "https://shop.example$path"
[[web.rule]]
name = "uploads"
path = "/up/"
php = false
[[web.rule]]
path = "/wiki/**"
rewrite = "/index.php?title=$1"
headers = { X-Wiki = "1", X-Powered-By = "" }
[[web.rule]]
path = "/admin/**"
allow = "10.0.0.0/8"
auth = "users"
[web]
scripts = ["/"]
`,
	})

	for args, want := range map[string]string{
		"/up/a.php/b.png": "GET localhost/up/a.php/b.png from 203.0.113.1\n" +
			"  rule 2 \"uploads\" (pogod.toml:4) lets no PHP run for \"/up/a.php\"\nThe answer is 403 Forbidden.\n",
		"/wiki/A?b#c": "The script \"/index.php\" runs, with the query \"title=A&b\".\n" +
			"  X-Powered-By: (removed)\n  X-Wiki: 1\n",
		"https://www.shop.example":          "redirect (301) to https://shop.example/\n",
		"www.shop.example:8080/a%2Fb":       "redirect (301) to https://shop.example/a%2Fb\n",
		"/a.css":                            "  no rule applies\nThe file \"/a.css\" is sent.\n",
		"/a.css --method post":              "405 Method Not Allowed: this is a file.\n",
		"/docs":                             "redirect (301) to /docs/\n",
		"/../a":                             "400 Bad Request: bad path.\n",
		"/index.php/admin":                  "does not allow this address for \"/admin\"\n",
		"/admin --from 10.0.0.1 --user bob": "401 Unauthorized.\n",
		"/admin --from 10.0.0.1 --user ann": "runs.\n  Cache-Control is made private\n",
		"/ --config named.toml":             "GET shop.example/ from",
		"b.example --config named.toml":     "421 Misdirected Request",

		"http://shop.example/x?y --config named.toml": "redirect (308) to https://shop.example/x?y\n",
		"http://b.example/x --config named.toml":      "404 Not Found",
		"shop.example/x --config named.toml":          "runs.\n",
		"http://a.example/x --config https.toml":      "redirect (301) to https://a.example/x\n",
		"https://a.example/x --config https.toml":     "no rule applies\nThe script",
	} {
		code, out, errs := run(Deps{}, strings.Fields("web explain "+args)...)
		if code != ExitDone || !strings.Contains(out, want) {
			t.Errorf("%s: want %q in %d\n%s%s", args, want, code, out, errs)
		}
	}

	for args, want := range map[string]int{
		"": ExitUsage, "/a /b": ExitUsage, "/%": ExitUsage, "/ --from office": ExitUsage, "mailto:": ExitUsage,
		"/ --config unset.toml": ExitFailed,
	} {
		if code, out, _ := run(Deps{}, strings.Fields("web explain "+args)...); code != want || out != "" {
			t.Errorf("%s: %d\n%s", args, code, out)
		}
	}

	var e explanation
	_, out, _ := run(Deps{}, "web", "explain", "/up/a.php", "--json")
	if err := json.Unmarshal([]byte(out), &e); err != nil || e.Status != 403 || len(e.Rules) != 1 ||
		e.Rules[0] != (explainedRule{2, "uploads", "pogod.toml:4", "no_php", "/up/a.php"}) {
		t.Errorf("%v\n%s", err, out)
	}
}
