package cli

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/cli/local"
)

func TestInitOfADirectory(t *testing.T) { // not parallel: it changes the environment
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	t.Setenv("POGOD_WEB_LISTEN", taken.Addr().String())
	t.Setenv("POGOD_ADMIN_LISTEN", "127.0.0.1:0")
	t.Setenv("POGOD_WEBSOCKET_LISTEN", "127.0.0.1:0")
	t.Chdir(t.TempDir())

	says := func(want string, args ...string) {
		t.Helper()
		if code, out, errs := run(Deps{}, append([]string{"init"}, args...)...); !strings.Contains(out+errs, want) {
			t.Errorf("%q: %d %s%s\nwant %q", args, code, out, errs, want)
		}
	}
	says("takes one directory", "a", "b")
	says("not a directory", os.DevNull)
	says("create  pogod.toml\nThis was a dry run", "my shop", "--dry-run")
	if local.Exists("my shop") {
		t.Error("a dry run has made the directory")
	}

	says("my shop'\n  POGOD_MODE=development pogod serve ", "my shop")
	text, err := os.ReadFile("my shop/pogod.toml")
	if s := string(text); !strings.Contains(s, `listen = "127.0.0.1:`) || strings.Contains(s, taken.Addr().String()) {
		t.Errorf("%s %v", s, err)
	}
	says("my shop'\n  POGOD_WEB_LISTEN=127.0.0.1:", "my shop")

	for _, dir := range []string{"artisan", "bootstrap/app.php"} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	says("composer require pogod/pogod:@dev\n  pogod php artisan pogod:install\n")
	if err := os.MkdirAll("vendor/pogod/pogod", 0o700); err != nil {
		t.Fatal(err)
	}
	says("Next:\n  pogod php artisan pogod:install\n")

	onMachine(t, filepath.Join(t.TempDir(), "pogod.toml"), "")
	says("my shop' --user USER --start\n", "my shop")
	says(`[node] include = "/`)
}

func TestInitStopsAtADenialWithoutARule(t *testing.T) { // not parallel: it changes the environment
	for _, table := range []string{"WEB", "ADMIN", "WEBSOCKET"} {
		t.Setenv("POGOD_"+table+"_LISTEN", "127.0.0.1:0")
	}
	t.Chdir(t.TempDir())
	err := errors.Join(os.Mkdir("public", 0o700), os.WriteFile("public/index.php", nil, 0o600),
		os.WriteFile("public/.htaccess", []byte("<Files *.txt>\nRequire user ann"), 0o600))
	if err != nil {
		t.Fatal(err)
	}

	const line = "\n  public/.htaccess:2 refuses requests"
	code, _, errs := run(Deps{}, "init")
	if code == 0 || !strings.Contains(errs, line) || local.Exists("pogod.toml") || local.Exists(".gitignore") {
		t.Errorf("%d %s", code, errs)
	}
	code, out, errs := run(Deps{}, "init", "--skip-unconverted")
	if code != 0 || !strings.Contains(out, line) || !local.Exists("pogod.toml") {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

func TestInitAddsTheOutboxBeforeTheDSNChanges(t *testing.T) { // not parallel: it changes the environment
	for _, table := range []string{"WEB", "ADMIN", "WEBSOCKET"} {
		t.Setenv("POGOD_"+table+"_LISTEN", "127.0.0.1:0")
	}
	t.Chdir(t.TempDir())
	for file, text := range map[string]string{
		"bin/console": "", "config/bundles.php": "", ".env": "MESSENGER_TRANSPORT_DSN=doctrine://default",
		"config/packages/messenger.yaml": "framework: {messenger: {transports: {a: '%env(MESSENGER_TRANSPORT_DSN)%'}}}",
		"composer.json": `{"require": {"symfony/messenger": "*", "symfony/runtime": "*", "symfony/flex": "*",
			"doctrine/doctrine-bundle": "*"}}`,
	} {
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600))
		if err != nil {
			t.Fatal(err)
		}
	}

	const steps = "pogod/pogod:@dev\n  pogod init --outbox=default\n  # set in .env"
	if _, out, errs := run(Deps{}, "init"); !strings.Contains(out, steps) {
		t.Error(out, errs)
	}
	if _, out, errs := run(Deps{}, "init"); !strings.Contains(out, "bin/console pogod:check") {
		t.Error(out, errs)
	}
	if code, out, errs := run(Deps{}, "init", "--no-outbox"); code != 0 || strings.Contains(out, "--outbox") {
		t.Error(code, out, errs)
	}
	if code, out, errs := run(Deps{}, "init", "--no-outbox", "--outbox"); code != 2 {
		t.Error(code, out, errs)
	}
}

func TestInitWritesNothingThatANodeWouldRefuse(t *testing.T) { // not parallel: it changes the environment
	for _, table := range []string{"WEB", "ADMIN", "WEBSOCKET"} {
		t.Setenv("POGOD_"+table+"_LISTEN", "127.0.0.1:0")
	}

	for _, text := range []string{`"worker" = [{}]`, "\uFEFFworker = []\r\n"} {
		dir := laid(t, map[string]string{
			"bin/console": "", "config/bundles.php": "", "pogod.toml": text,
			"composer.json": `{"require": {"symfony/messenger": "*", "symfony/runtime": "*", "pogod/pogod": "*",
				"doctrine/doctrine-bundle": "*"}}`,
		})

		code, out, errs := run(Deps{}, "init", "--outbox")
		left, _ := os.ReadFile(filepath.Join(dir, "pogod.toml"))
		if code != 0 || !strings.Contains(out, `script = "outbox-worker.php"`) || string(left) != text {
			t.Errorf("%q: %d %s%s", text, code, out, errs)
		}
	}
}

func TestInitOfAnApplicationOfPogo(t *testing.T) { // not parallel: it changes the environment
	for _, table := range []string{"WEB", "ADMIN", "WEBSOCKET"} {
		t.Setenv("POGOD_"+table+"_LISTEN", "127.0.0.1:0")
	}
	t.Chdir(t.TempDir())
	says := func(caddyfile, want string, writes bool, args ...string) {
		t.Helper()
		_ = os.Remove("pogod.toml")
		if err := os.WriteFile("Caddyfile", []byte(caddyfile), 0o600); err != nil {
			t.Fatal(err)
		}
		_, out, errs := run(Deps{}, args...)
		if !strings.Contains(out+errs, want) || local.Exists("pogod.toml") != writes {
			t.Errorf("%q with %q: %s%s\nwant %q", args, caddyfile, out, errs, want)
		}
	}

	const guarded = "{\n pogo_queue\n}\n:80 {\n basic_auth\n php_server\n \x1b[2J\n}"
	says(guarded, "Caddy does:\n  Caddyfile:5: basic_auth", false, "init")
	says(guarded, "Caddyfile:7: \uFFFD[2J: it is left out", true, "init", "--skip-unconverted")
	says(guarded, "--skip-unconverted --caddyfile Caddyfile\n", false,
		"init", "--dry-run", "--skip-unconverted", "--caddyfile", "Caddyfile")
	says(guarded, `"pogod init" converts`, false, "config", "check", "--config", "Caddyfile")
	says("{\n pogo_queue\n}", "Let Pogo empty its queues first", true, "init")
	says(":80\npogo_websocket {\n app_secret hush\n}", "app_secret: pogod.toml has it too", true, "init")
	says("{\n pogo_queue", "Caddyfile:1: this block has no }", false, "init")
	says(":80 {\n basic_auth\n php_server\n}", "Caddy does:\n  Caddyfile:2: basic_auth", false, "init")
	says(":80 {\n php_server\n}", "is a PHP application", true, "init", "--caddyfile", "Caddyfile")
	says(":80 {\n php_server", "Caddyfile:1: this block has no }", false, "init")
	says(":80 {\n php_server", "is a PHP application", true, "init", "--skip-unconverted")

	if _, _, errs := run(Deps{}, "init", "--caddyfile", "Caddyfile"); !strings.Contains(errs, "rename it first") {
		t.Error(errs)
	}
}
