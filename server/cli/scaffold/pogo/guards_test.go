package pogo_test

import (
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

func TestWhatMayKeepVisitorsOutIsOpen(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"basic_auth {\n ann x\n }":                   "2: basic_auth",
		"route /a/* {\n forward_auth login:80\n }":   "3: forward_auth",
		"@far not remote_ip 10.0.0.0/8\n abort @far": "3: abort",
		"error /a 500":                "2: error",
		"respond /admin* \"go away\"": "2: respond",
		"respond /health 503":         "2: respond",
		"respond /a {\n body no\n }":  "2: respond",
		"redir /admin/* /":            "2: redir",
		"@far not client_ip ::1\n redir @far https://a.x{uri}":   "3: redir",
		"rewrite /private/* /index.php":                          "2: rewrite",
		"@m {\n not file\n not path /a*\n }\n rewrite @m /a.php": "6: rewrite",
		"try_files index.php":                                    "2: try_files",
		"php_server {\n try_files index.php\n }":                 "3: try_files",
		"php_server {\n split .php .inc\n }":                     "3: split",
		"root /private/* /var/empty":                             "2: root",
		"handle /a/* {\n root * b\n php_server\n }":              "2: handle",
		"handle_path /a/* {\n file_server {\n root b\n }\n }":    "3: file_server",
		"root a\n root b":                                        "2: root",
		"tls {\n client_auth {\n mode require\n }\n }":           "2: tls",
		"file_server {\n hide *.sql\n }":                         "2: file_server",
		"request_header -X-User":                                 "2: request_header",
		"reverse_proxy /admin/* gate:80":                         "2: reverse_proxy",
		"rate_limit":                                             "2: rate_limit",
		"authorize with staff":                                   "2: authorize",
		"{$GUARD:abort}":                                         "2: {$GUARD}",
		"import /etc/caddy/guards":                               "2: import",
		"import {$GUARDS}":                                       "2: import",
		"tls {\n import clients\n }":                             "3: import",
		"invoke guards":                                          "2: invoke",
		"@key header X-Key a\n route @key {\n php_server\n }":    "3: route",
		"@in expression {vars.in}\n pogo_websocket @in":          "3: pogo_websocket",
	} {
		gives(t, ":80 {\n "+lines+"\n php_server\n}", "open: Caddyfile:"+want+": ")
	}

	for file, want := range map[string]string{
		":80 {\n @open not path /admin*\n php_server @open\n}":              "3: php_server",
		":80 {\n handle /a/* {\n encode\n }\n handle {\n php_server\n }\n}": "2: handle",
		"shop.example/public/* {\n php_server\n}":                           "1: shop.example/public/*",
		":80 {\n php_server\n}\nhttp://admin.example {\n respond 403\n}":    "4: http://admin.example",
		":80 {\n php_server\n}\nimport /etc/caddy/*":                        "4: import",
		"import sites/*": "1: import",
		"{\n import defaults\n}\n:80 {\n php_server\n}":                      "2: import",
		":80\n{$IN_YAML}\nphp_server\n-- compose.yaml --\n  IN_YAML: |\n a":  "2: {$IN_YAML}",
		":80\n{$IN_FILE}\nphp_server\n-- .env.prod --\nIN_FILE=abort":        "2: {$IN_FILE}",
		":80\n{$IN_IMAGE}\nphp_server\n-- Dockerfile --\nENV IN_IMAGE abort": "2: {$IN_IMAGE}",
	} {
		gives(t, file, "open: Caddyfile:"+want+": ")
	}
}

func TestWhatKeepsNobodyOutIsNotOpen(t *testing.T) {
	t.Parallel()
	for _, lines := range []string{
		"respond /healthz 200",
		"@ask method OPTIONS\n respond @ask 204",
		"@www host www.a.x\n redir @www https://a.x{uri} 301",
		"try_files {path} {path}/ /index.php",
		"@found file {\n try_files {path} index.php\n }\n rewrite @found {http.matchers.file.relative}",
		"file_server {\n hide .git .env* index.php\n }",
		"handle_errors {\n respond 500\n }",
		"handle /build/* {\n header Cache-Control immutable\n }",
		"tls internal",
		"@hub {\n path /app/*\n header Connection *Upgrade*\n }\n route @hub {\n pogo_websocket\n }",
	} {
		gives(t, ":80 {\n "+lines+"\n php_server\n}\nimport more/*.caddyfile", "!open:")
	}
	gives(t, ":80\n{$NOT_SET}\nphp_server\n-- compose.yaml --\n# NOT_SET: abort\nNOT_SET: ${NOT_SET:-}\nNOT_SET_2: a",
		"!open:")
}

func TestAVariableOfTheEnvironmentMayKeepVisitorsOut(t *testing.T) {
	t.Setenv("MORE", "basic_auth hush")
	got := convert(t, txtar.Parse([]byte("-- Caddyfile --\n:80\n{$MORE}\nphp_server")).Files, strings.Clone)
	if !strings.Contains(got, "open: Caddyfile:2: {$MORE}: it is set in the environment") || strings.Contains(got, "hush") {
		t.Error(got)
	}
}
