package pogo_test

import (
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// gives checks that the conversion of some sites has each text, and none of those that begin with "!".
func gives(t *testing.T, sites string, texts ...string) {
	t.Helper()
	files := txtar.Parse([]byte("-- Caddyfile --\n" + sites + "\n")).Files
	got := convert(t, files, strings.Clone)
	for _, text := range texts {
		if text, isUnwanted := strings.CutPrefix(text, "!"); strings.Contains(got, text) == isUnwanted {
			t.Errorf("%s\ngives\n%s\nwhich is wrong about %q", sites, got, text)
		}
	}
}

func TestSiteWorkerIsRelativeOnlyToTheRootOfItsOwnBlock(t *testing.T) {
	t.Parallel()
	gives(t, ":80 {\n root web\n php_server {\n worker ./web/index.php\n }\n}", `worker = "./web/index.php"`)
	gives(t, ":80 {\n php_server {\n worker index.php\n root web\n }\n}", `worker = "web/index.php"`)
}

func TestSiteHidesItsConfiguration(t *testing.T) {
	t.Parallel()
	for _, root := range []string{"./", "/app", "{$ROOT}", "{$ROOT:.}", "{env.ROOT}"} {
		gives(t, ":80 {\n root "+root+"\n php_server\n}", `path = ["/pogod.toml", "/Caddyfile"]`)
	}
	gives(t, ":80 {\n root {$ROOT:public/}\n php_server\n}", "!web.rule")
	gives(t, "import web/site\n-- web/site --\n:80 {\n root web\n php_server\n}", `path = ["/site"]`)
}

func TestSiteThatIsLeftOutStillHasItsGuardsNamed(t *testing.T) {
	t.Parallel()
	const first = "shop.example {\n php_server\n}\n"
	gives(t, first+"admin.example {\n route {\n basic_auth\n }\n php_server\n}", "open: Caddyfile:6: basic_auth")
	gives(t, first+"mail.example {\n basic_auth\n reverse_proxy mail:80\n}",
		"open: Caddyfile:4: mail.example: a node serves one site", "!basic_auth")
	gives(t, first+"blog.example {\n root blog\n php_server\n}", "open: Caddyfile:6: php_server: a node has one root")
	gives(t, first+"http://shop.example {\n php_server\n}\nwww.shop.example {\n redir https://shop.example{uri}\n}",
		"!open:")
}

func TestSiteThatKeepsVisitorsOutWithoutRefusingThem(t *testing.T) {
	t.Parallel()
	gives(t, ":80 {\n handle /private/* {\n }\n handle {\n php_server\n }\n}", "open: Caddyfile:2: handle")
	gives(t, ":80 {\n php\n}", "open: Caddyfile:2: php: a node sends")
	gives(t, ":80 {\n @lan remote_ip private_ranges\n php_server @lan\n}", "open: Caddyfile:3: php_server")
	gives(t, ":80 {\n @lan {\n client_ip ::1\n }\n route @lan {\n pogo_websocket\n }\n}", "open: Caddyfile:5: route")
	gives(t, ":80 {\n @lan remote_ip ::1\n header @lan A b\n php_server\n}", "!open:")
}

func TestSiteWithARouteForFiles(t *testing.T) {
	t.Parallel()
	gives(t, ":80 {\n handle_path /files/* {\n root storage\n file_server\n }\n php_server\n}",
		"open: Caddyfile:2: handle_path: a node has one root")
	gives(t, ":80 {\n handle /uploads/* {\n file_server\n }\n php_server\n}", "Caddyfile:2: handle: only the scripts")
}

func TestSiteIsNotOpenedWiderThanCaddyHadIt(t *testing.T) {
	t.Parallel()
	gives(t, ":8443 {\n tls cert.pem key.pem\n php_server\n}", "!listen =", "no HTTPS")
	gives(t, "{\n default_bind 127.0.0.1\n}\n:8080 {\n php_server\n}", "!listen =", "default_bind")
}

func TestSiteWithPlaceholders(t *testing.T) {
	t.Parallel()
	gives(t, ":80 {\n root sites/{host}\n php_server {\n env DB {env.DSN}\n env H {http.request.host}\n }\n}",
		`env."DB" = "${DSN}"`, "!Caddyfile:4",
		"open: Caddyfile:2: root: a node does not", "open: Caddyfile:5: env: a node does not", "!host}")
}

func TestSiteWithThePathsOfAContainer(t *testing.T) {
	t.Parallel()
	gives(t, "{\n pogo {\n worker /app/tasks.php\n }\n}\n:80 {\n root /app/public\n php_server\n}",
		`root = "/app/public"`, "Caddyfile:3: worker: its path is outside", "Caddyfile:7: root: its path is outside")
}

func TestSiteGetsItsOwnWorker(t *testing.T) {
	t.Parallel()
	gives(t, "{\n frankenphp {\n worker admin/index.php\n worker ./app/index.php\n }\n}\n"+
		":80 {\n root app\n php_server\n}", `worker = "./app/index.php"`, "Caddyfile:3: worker: a node has one")
}

func TestSiteWithALaterPHPServerThatSendsNoFiles(t *testing.T) {
	t.Parallel()
	const off = " php_server {\n file_server off\n }\n}"
	gives(t, "shop.example {\n php_server\n}\napi.example {\n"+off, "open: Caddyfile:6: file_server")
	gives(t, ":80 {\n php_server /shop/*\n"+off, "open: Caddyfile:4: file_server")
}

func TestSiteThatSendsOnlySomeFiles(t *testing.T) {
	t.Parallel()
	gives(t, ":80 {\n handle /assets/* {\n file_server\n }\n php\n}", "open: Caddyfile:5: php: a node sends")
	gives(t, ":80 {\n file_server /assets/*\n php\n}", "open: Caddyfile:3: php: a node sends")
	gives(t, ":80 {\n route {\n php *.php\n file_server\n }\n}", "!open:")
}

func TestSiteGetsTheWorkerOfItsOwnBlock(t *testing.T) {
	t.Parallel()
	gives(t, "{\n frankenphp {\n worker admin/index.php\n }\n}\n"+
		":80 {\n php_server {\n root app\n worker index.php\n }\n}",
		`worker = "app/index.php"`, "Caddyfile:3: worker: a node has one")
}

func TestSiteWithOnlyAnotherApplicationsWorker(t *testing.T) {
	t.Parallel()
	const site = "\n }\n}\n:80 {\n root app\n php_server\n}"
	gives(t, "{\n frankenphp {\n worker admin/index.php"+site, "Caddyfile:3: worker: a node has one", "!worker =")
	gives(t, "{\n frankenphp {\n worker /srv/app/index.php"+site, `worker = "/srv/app/index.php"`)
	gives(t, "{\n frankenphp {\n worker ./app/index.php"+site, "!Caddyfile:3")
}

func TestSiteHidesFilesThatGiveNoDirective(t *testing.T) {
	t.Parallel()
	gives(t, "import spare\nimport site hush\n-- spare --\n(unused) {\n env A hush\n}\n"+
		"-- site --\n:80 {\n php_server {\n env KEY {args[0]}\n }\n}",
		`path = ["/pogod.toml", "/Caddyfile", "/spare", "/site"]`)
}

func TestSiteWithItsBraceInTheNextLine(t *testing.T) {
	t.Parallel()
	gives(t, ":8080\n{\n root public\n php_server\n}", `listen = ":8080"`, `root = "public"`, "!enabled")
}

func TestCommandGoesOnAfterABackslash(t *testing.T) {
	t.Parallel()
	for _, end := range []string{`\`, ` \`, ` \ `} {
		gives(t, "{\n pogo_scheduler {\n command php artisan"+end+"\n tick\n }\n}", `command = "php artisan tick"`)
	}
}

func TestSecretIsNeverAStandIn(t *testing.T) {
	t.Parallel()
	hub := func(secret string) string {
		return "(hub) {\n pogo_websocket {\n app_secret " + secret + "\n }\n}\n:80 {\n import hub\n}"
	}
	for _, secret := range []string{"{args[0]}", "{file./run/secrets/hub}", "a-{system.hostname}"} {
		gives(t, hub(secret), "open: Caddyfile:3: app_secret", `secret = "${REVERB_APP_SECRET}"`)
	}
	for _, secret := range []string{"{env.HUB}", "{$HUB:change-me}"} {
		gives(t, hub(secret), "!open:", `secret = "${HUB}"`, "REVERB_APP_KEY HUB\n")
	}
}

func TestTrustedProxies(t *testing.T) {
	t.Parallel()
	trusting := func(networks string) string { return "{\n servers {\n trusted_proxies " + networks + "\n }\n}" }
	gives(t, trusting("static 10.0.0.0/8 127.0.0.1/8 fd00::1/8 192.0.2.7"), "!Caddyfile:3",
		`trusted_proxies = ["10.0.0.0/8", "127.0.0.0/8", "fd00::/8", "192.0.2.7"]`)
	gives(t, trusting("static {$NETS:10.1.2.3/8 private_ranges}"), `["10.0.0.0/8", "172.16.0.0/12", `)
	gives(t, trusting("static {$NET:10.0.0.0/8}"), `["${NET:-10.0.0.0/8}"]`)
	gives(t, trusting("static 10.0.0.0/8 proxy.example"), "open: Caddyfile:3")
	gives(t, trusting("cloudflare"), "open: Caddyfile:3")
}

func TestSeveralWorkersOfOneScript(t *testing.T) {
	t.Parallel()
	site := func(workers ...string) string {
		return ":80 {\n php_server {\n root app\n worker {\n " + strings.Join(workers, "\n }\n worker {\n ") + "\n }\n }\n}"
	}
	const slow, rest = "file index.php\n match /slow/*\n num 2", "file index.php\n match *\n num 20"
	gives(t, site(slow, rest), `worker = "app/index.php"`, "processes = 22", "!open:")
	gives(t, site(slow, "file index.php"), "!processes =", "!open:")
	gives(t, site(slow+"\n env ROLE admin", rest), "open: Caddyfile:10: worker: its env differs")
	gives(t, site("file api.php\n match /api/*"), "open: Caddyfile:4: worker", "!worker =")
	gives(t, "{\n frankenphp {\n worker app/index.php 3\n }\n}\n"+site(rest), "processes = 20")
}
