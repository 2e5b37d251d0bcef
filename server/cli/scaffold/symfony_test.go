package scaffold

import (
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/cli/dotenv"
	"pogod/server/config"
)

// initSymfony prepares an application with these further files, and describes the result.
func initSymfony(t *testing.T, more map[string]string) string {
	t.Helper()
	files := map[string]string{
		"bin/console": "", bundlesFile: bundleClass, "public/index.php": "",
		".env":          dsnVariable + "=doctrine://default?auto_setup=0\nMAIL='pogod://mail' # ours\n",
		"composer.json": `{"require": {"symfony/messenger": "*", "symfony/runtime": "*"}}`,
	}
	maps.Copy(files, more)
	dir := directory(t, files)
	p, err := Look(dir, Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	prepare(t, dir)

	noEnv := func(string) (string, bool) { return "", false }
	cfg, err := config.Check(config.Options{File: filepath.Join(dir, config.DefaultFile), Env: noEnv})
	if err != nil {
		t.Fatal(err)
	}
	if cfg.Web.ScriptsChosen {
		t.Error("the scripts that may run:", cfg.Web.Scripts)
	}

	var served, parked []string
	for _, w := range cfg.Workers {
		served = append(served, w.Queues...)
	}
	for _, q := range cfg.Queue.Declared {
		if cfg.Queue.IsParked(q.Name) {
			parked = append(parked, q.Name)
		}
	}
	return fmt.Sprintf("serves %s parks %s edits %s notes %s schedules %d\n%s",
		served, parked, p.Edits, p.Notes, len(cfg.Schedules), p.read(workerScript))
}

func TestQueuesOfTransports(t *testing.T) {
	t.Parallel()
	const usual = "'%env(MESSENGER_TRANSPORT_DSN)%'"
	for _, c := range [][2]string{
		{"", "serves [default] parks [] edits [give Messenger"},
		{"[broken", "serves [default] parks []"},
		{"a: " + usual + ", failed: 'doctrine://default?queue_name=failed'", "[default] parks [] edits [set in .env: "},
		{"z: {dsn: " + usual + ", options: {queue_name: high}}, a: " + usual, "[high default] parks"},
		{
			"a: " + usual + ", b: {dsn: " + usual + ", options: {exchange: {name: b}, queues: {b: ~}}}",
			`serves [default b] parks [] edits [set in .env: MESSENGER_TRANSPORT_DSN=pogod://default ` +
				`set the option queue_name of the transport "b" to "b": it shares a queue with "a"] notes []`,
		},
		{"a: 'pogod://b', b: 'pogod://b', 'c d': 'pogod://b'", "serves [b queue_2 queue_3]"},
		{"a: '%env(resolve:MAIL)%', s: 'sync://', failed: 'pogod://a.b'", "serves [mail] parks [a.b] edits []"},
		{"a: {dsn: 'pogod://x?queue_name=y', failure_transport: b}, b: 'pogod://b'", "serves [y] parks [b]"},
		{"a: 'pogod://', in_prod: 'pogod://dead'", "serves [default] parks [dead]"},
		{"a: 'pogod://a', b: 'pogod://%name%'", `[a] parks [] edits [] notes []`},
		{"failed: 'pogod://a', a: 'pogod://a'", "serves [a] parks [failed] edits [set the option queue_name"},
	} {
		got := initSymfony(t, map[string]string{packagesDir + "/messenger.yaml": `
imports: [other.yaml]
framework: {messenger: {failure_transport: failed, transports: {` + c[0] + `}}}
when@prod: {framework: {messenger: {failure_transport: in_prod}}}
when@test: {framework: {messenger: {transports: {a: 'pogod://test'}}}}`})
		if !strings.Contains(got, c[1]) {
			t.Errorf("%s: no %q in %s", c[0], c[1], got)
		}
	}
}

func TestEnvironmentAsSymfonyChoosesIt(t *testing.T) {
	t.Parallel()
	const dump = "<?php\n\nreturn array (\n  'APP_ENV' => 'dumped',\n);\n"
	const transport = "{framework: {messenger: {transports: {a: 'pogod://a'}}}}"
	for _, c := range []struct{ variable, dump, want string }{
		{"", "", "local"}, {"", dump, "dumped"}, {"prod", "", "prod"}, {"prod", dump, "prod"},
	} {
		files := map[string]string{
			"bin/console": "", bundlesFile: bundleClass, ".env.local": "APP_ENV=local",
			"composer.json":                 `{"require": {"symfony/messenger": "*", "symfony/runtime": "*"}}`,
			packagesDir + "/messenger.yaml": "when@" + c.want + ": " + transport,
		}
		if c.dump != "" {
			files[dotenv.DumpFile] = c.dump
		}

		p, err := Look(directory(t, files), Listen{}, c.variable)
		if err != nil {
			t.Fatal(err)
		}
		if text := p.Changes[len(p.Changes)-1].Text; !strings.Contains(text, "\nqueues = [\"a\"]") {
			t.Errorf("%+v: the worker lacks the queue:\n%s", c, text)
		}
	}

	if got := initSymfony(t, map[string]string{dotenv.DumpFile: dump}); !strings.Contains(got, "composer dump-env") {
		t.Error("nothing says that the edit of .env has no effect yet:", got)
	}
}

func TestTransportsOfEnvironments(t *testing.T) {
	t.Parallel()
	const (
		file     = packagesDir + "/messenger.yaml"
		usual    = "'%env(MESSENGER_TRANSPORT_DSN)%'"
		needsTwo = `In "prod", the worker needs queues = ["a", "b"]`
	)
	with := func(transports string) string { return "framework: {messenger: {transports: " + transports + "}}\n" }
	when := func(environment, transports string) string { return "when@" + environment + ":\n  " + with(transports) }
	a, b := with("{a: 'pogod://a'}"), with("{b: 'pogod://b'}")
	type files = map[string]string

	for name, c := range map[string]struct {
		files     files
		dev, prod string // what is said with each APP_ENV
	}{
		"when":   {files{file: a + "when@prod:\n  " + b}, needsTwo, "serves [a b]"},
		"folder": {files{file: a, packagesDir + "/prod/queue.yml": b}, needsTwo, "serves [a b]"},
		"windows": {
			files{file: "\uFEFF" + strings.ReplaceAll(a+"'when@prod':\n  "+b, "\n", "\r\n")}, needsTwo, "serves [a b]",
		},
		"anchor": {files{file: a + "when@stage: &live\n  " + b + "when@prod: *live"}, needsTwo, "serves [a b]"},
		"merge": {
			files{file: when("dev", "&all {a: 'pogod://a'}") + when("prod", "{<<: *all, b: 'pogod://b'}")},
			needsTwo, "serves [a b]",
		},
		"list": {files{file: a + when("prod", "[{name: b, dsn: 'pogod://b'}]")}, needsTwo, "serves [a b]"},
		"import": {
			files{
				file:                 a + "when@prod: {imports: [{resource: ../more/}]}",
				"config/more/b.yaml": b + "imports: [b.yaml]",
			},
			needsTwo, "serves [a b]",
		},
		"parameter": {
			files{file: a + when("prod", "{b: '%dsn%'}"), "config/services.yaml": `
parameters: {dsn: '%env(B)%', env(B): 'trace(pogod://b)', list: [1]}
services: {_defaults: {bind: {$all: !tagged_iterator x}}}`},
			needsTwo, "serves [a b]",
		},
		"variable": {
			files{file: with("{a: 'pogod://a', b: '%env(B)%'}"), ".env.dev": "B=sync://", ".env.prod": "B=pogod://b"},
			needsTwo, "serves [a b]",
		},
		"option": {
			files{file: with("{a: "+usual+"}") + when("prod", "{a: {options: {queue_name: b}}}")},
			"serves [default]", "serves [b]",
		},
		"only in prod": {files{file: a + when("dev", "{a: 'sync://'}")}, "serves [] parks [] edits []", "serves [a]"},
		"only in dev":  {files{file: a + when("prod", "{a: 'amqp://x'}")}, `In "prod", remove`, "serves [] parks"},
		"failure": {
			files{file: a + when("prod", "{a: {failure_transport: f}, f: 'pogod://f'}")},
			"serves [a] parks [f] edits [] notes []", "serves [a] parks [f]",
		},
		"parked elsewhere": {
			files{file: a + when("prod", "{a: {failure_transport: f, dsn: 'sync://'}, f: 'pogod://a'}")},
			"A failure transport shares", "serves [] parks [a]",
		},
		"other DSN in prod": {
			files{file: with("{a: " + usual + "}"), ".env.prod": dsnVariable + "=amqp://x"},
			"set in .env.prod", "set in .env.prod",
		},
		"unset": {files{file: a + when("prod", "{b: '%env(B)%'}")}, "serves [a] ", "serves [a] "},
		"php": {
			files{file: a, packagesDir + "/prod/m.php": "<?php $framework->messenger()->transport('b');"},
			"serves [a] ", "serves [a] ",
		},
		"broken": {files{file: a + "\t" + b}, "serves [default]", "serves [default]"},
	} {
		for environment, want := range map[string]string{"dev": c.dev, "prod": c.prod} {
			c.files[".env.local"] = "APP_ENV=" + environment
			got := initSymfony(t, c.files)
			if !strings.Contains(got, want) || (want == needsTwo && !strings.HasPrefix(got, "serves [a] ")) {
				t.Errorf("%s in %s: no %q in %.400s", name, environment, want, got)
			}
		}
	}
}

func TestKindsOfSymfonyApplications(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ file, text, want string }{
		{"bin/console", `use Shop\Core\Kernel; new Application(new Kernel($env));`, `(new Shop\Core\Kernel(`},
		{"bin/console", `use Shop\Core as MyKernel; new MyKernel($env);`, `(new Shop\Core(`},
		{"bin/console", `new \Shop\AppKernel($env);`, `(new \Shop\AppKernel(`},
		{bundlesFile, "", "edits [add to config/bundles.php"},
		{".env.local", dsnVariable + "=redis://redis", "set in .env.local"},
		{".env.local", "\n" + dsnVariable + "=$(cat dsn)", ".env.local:2: " + dsnVariable + " has a form"},
		{workerScript, "mine", "is not the bundle's script"},
		{"composer.json", `{"require": {"symfony/runtime": "*"}}`, firstWorker},
		{"composer.json", `{"require": {"symfony/messenger": "*"}}`, firstWorker},
		{"composer.lock", `{"packages": [{"name": "symfony/framework-bundle", "version": "v6.3.1"}]}`, firstWorker},
		{"composer.lock", `{"packages": [{"name": "symfony/framework-bundle", "version": "v6.4.0"}]}`, messengerWorker},
		{"composer.lock", `{"packages": [{"name": "symfony/scheduler"}]}`, "schedules 2"},
	} {
		if got := initSymfony(t, map[string]string{c.file: c.text}); !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in %s", c.text, c.want, got)
		}
	}
}
