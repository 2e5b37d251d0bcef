package scaffold

import (
	"maps"
	"strings"
	"testing"
)

// The shapes of the Caddyfiles that come with Laravel Octane and with Symfony Docker. GUARD stands for a further line.
const (
	likeOctane = `{
	{$OPTIONS}
	admin {$ADMIN_HOST}:{$ADMIN_PORT}
	frankenphp {
		worker "{$APP_PUBLIC_PATH}/frankenphp-worker.php" {$WORKERS}
	}
}
{$MORE_SITES}
{$ADDRESS} {
	route {
		GUARD
		root * "{$APP_PUBLIC_PATH}"
		{$MORE_LINES}
		@assets path *.css *.js
		file_server @assets
		php_server {
			index frankenphp-worker.php
			try_files {path} frankenphp-worker.php
		}
	}
}`
	likeSymfonyDocker = `{$MORE_SITES}
{$ADDRESS:localhost} {
	GUARD
	root /app/public
	mercure {
		publisher_jwt {env.KEY}
	}
	vulcain
	@route {
		not path /.well-known/mercure*
		not file {path}
	}
	rewrite @route index.php
	@front path index.php
	php @front
	file_server {
		hide *.php
	}
}`
)

// openIn returns what the plan for some files would open of their Caddyfiles.
func openIn(t *testing.T, names string, more map[string]string) (*Plan, string) {
	t.Helper()
	files := emptyFiles("", names)
	maps.Copy(files, more)
	p, err := Look(directory(t, files), Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	open, err := p.KeepClosed("")
	if err != nil {
		t.Fatal(err)
	}
	return p, strings.Join(open, "\n")
}

func TestTheCaddyfileOfAFrameworkIsOpenOnlyWithAGuard(t *testing.T) {
	t.Parallel()
	const laravel, symfony = "artisan bootstrap/app.php", "bin/console config/bundles.php"
	for _, c := range []struct{ files, place, text, line string }{
		{laravel, "Caddyfile", likeOctane, ":11"},
		{laravel, "deployment/octane/FrankenPHP/Caddyfile", likeOctane, ":11"},
		{symfony, "frankenphp/Caddyfile", likeSymfonyDocker, ":3"},
		{symfony, ".docker/php/Caddyfile.prod", likeSymfonyDocker, ":3"},
		{"", "staging.caddyfile", ":80\nGUARD\nroot public\nphp_fastcgi {$FPM}\nfile_server", ":2"},
	} {
		for guard, want := range map[string]string{"": "", "basic_auth": c.place + c.line + ": basic_auth: it has no rule"} {
			text := strings.Replace(c.text, "GUARD", guard, 1)
			if _, got := openIn(t, c.files+" public/index.php", map[string]string{c.place: text}); got != want {
				t.Errorf("%s with %q: %s", c.place, guard, got)
			}
		}
	}
}

func TestAPlanServesNoMoreThanCaddy(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		":80\nroot public/site\nphp_server":             "Caddyfile:2: root: a node would serve public",
		":80\nroot /srv/shop/public/site\nphp_server":   "Caddyfile:2: root: a node would serve public",
		":80\nroot public\nphp /index.php\nfile_server": "Caddyfile:3: php: a node also runs scripts",
		":80 {\nphp_server":                             "Caddyfile:1: this block has no }",

		":80\nroot public\nphp *.php\nfile_server":  "",
		":80\nroot /srv/shop\nphp_server":           "",
		":80\nimport caddy/part.caddyfile":          "",
		":80\nbasic_auth\nreverse_proxy [::1]:8000": "",
	} {
		_, got := openIn(t, "public/index.php public/tool.php public/site/index.php", map[string]string{
			"Caddyfile": text + "\nimport caddy/part.caddyfile", "Caddyfile.bak": ":80\nabort\nphp_server",
			"caddy/part.caddyfile": "@a path /a",
		})
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%q: %s", text, got)
		}
	}
}

func TestAPlanHidesTheCaddyfileInItsRoot(t *testing.T) {
	t.Parallel()
	p, open := openIn(t, "index.php wp-login.php wp-includes/a.css", map[string]string{"Caddyfile": ":80\nphp_server"})
	for _, c := range p.Changes {
		if err := c.Write(p.Dir); err != nil || open != "" {
			t.Fatal(err, open)
		}
	}
	answers(t, p.Dir, map[string]string{"/Caddyfile": "Forbidden", "/wp-includes/a.css": "/wp-includes/a.css"})
}

func TestPogoHeedsTheGuardsOfItsOtherCaddyfiles(t *testing.T) {
	t.Parallel()
	p, err := LookForPogo(directory(t, map[string]string{
		"Caddyfile":      "{\n pogo_queue\n}\n:80\nroot public\nphp_server",
		"Caddyfile.prod": ":80\nbasic_auth\nroot public\nphp_server",
	}), "", Listen{})
	if err != nil || strings.Join(p.Unconverted, "\n") != "Caddyfile.prod:2: basic_auth: it has no rule" {
		t.Errorf("%+v %v", p, err)
	}
}
