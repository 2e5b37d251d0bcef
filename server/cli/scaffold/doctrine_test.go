package scaffold

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"pogod/server/config"
)

func TestDoctrinesTransportBringsTheOutbox(t *testing.T) {
	t.Parallel()
	const (
		bundle   = "vendor/pogod/pogod/php/symfony/src/PogodSymfonyBundle.php"
		usual    = "async: '%env(MESSENGER_TRANSPORT_DSN)%', failed: 'doctrine://default?queue_name=failed'"
		onPogod  = dsnVariable + "=pogod://default"
		itsLock  = `{"packages": [{"name": "symfony/doctrine-messenger"}]}`
		added    = "outbox: 'orders' # a dispatch is part of this connection's transaction\n    outbox_fallback: true"
		nothing  = `command "" setting ;`
		yourself = `command "pogod init --outbox=orders" setting ;`
	)
	type files = map[string]string
	for _, c := range []struct {
		name, transports string
		more             files
		want             string
	}{
		{"before the DSN changes", usual, nil, added},
		{"with a wrapper", "a: 'trace(doctrine://orders)'", nil, added},
		{"kept under another name", usual + ", old: 'doctrine://orders'", files{".env": onPogod}, added},
		{"two connections", usual + ", b: 'doctrine://mail'", nil, "outbox: ['mail', 'orders']"},
		{"configured in PHP", "", files{packagesDir + "/messenger.php": "messenger transport"}, added},
		{"after the DSN has changed", usual, files{".env": onPogod, "composer.lock": itsLock}, "outbox: 'default'"},
		{"with another default connection", usual, files{
			".env": onPogod, "composer.lock": itsLock,
			packagesDir + "/doctrine.yaml": "doctrine: {dbal: {connections: {orders: ~, mail: ~}}}",
		}, added},

		{"only for failures", usual, files{".env": onPogod}, nothing},
		{"from Redis", usual, files{".env": dsnVariable + "=redis://a", "composer.lock": itsLock}, nothing},
		{"on pogod already", usual, files{".env": onPogod, "composer.lock": itsLock, config.DefaultFile: ""}, nothing},

		{"before the package", usual, files{bundle: ""}, yourself},
		{"with a pogod.toml", usual, files{config.DefaultFile: ""}, yourself},
	} {
		all := files{
			bundle: "<?php", ".env": dsnVariable + "=doctrine://orders?auto_setup=0",
			packagesDir + "/messenger.yaml": "framework: {messenger: {failure_transport: failed, transports: {" +
				c.transports + "}}}",
		}
		maps.Copy(all, c.more)
		if all[bundle] == "" {
			delete(all, bundle)
		}
		p := lookAtShop(t, all)
		p.KeepTransactions()
		for _, change := range p.Changes {
			if err := change.Write(p.Dir); err != nil {
				t.Fatal(err)
			}
		}

		setting := p.read(packagesDir + "/pogod.yaml")
		if got := fmt.Sprintf("command %q setting %s;", p.OutboxCommand, setting); !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in %s", c.name, c.want, got)
		}
		if strings.Contains(p.read(config.DefaultFile), outboxScript) != (setting != "") {
			t.Errorf("%s: the sweeper and the setting do not go together", c.name)
		}

		again, err := Look(p.Dir, Listen{}, "")
		if err != nil {
			t.Fatal(err)
		}
		if again.KeepTransactions(); len(again.Changes) > 0 {
			t.Errorf("%s: the second run has %v", c.name, again.Changes)
		}
	}
}

func TestOnlyANewInstallationGetsStrictStepsAndAJobLog(t *testing.T) {
	t.Parallel()
	const bundle = "vendor/pogod/pogod/php/symfony/src/PogodSymfonyBundle.php"
	for name, all := range map[string]map[string]string{
		"new":       {bundle: "<?php"},
		"no bundle": {},
		"installed": {bundle: "<?php", config.DefaultFile: ""},
	} {
		p := lookAtShop(t, all)
		for _, change := range p.Changes {
			if err := change.Write(p.Dir); err != nil {
				t.Fatal(err)
			}
		}

		lines := map[string]string{
			"pogod_steps.yaml": "steps_strict: true", "pogod_log.yaml": "job_log: info",
			"pogod_work.yaml": "env(POGOD_WORK_AHEAD): auto",
		}
		for file, line := range lines {
			setting := p.read(packagesDir + "/" + file)
			if strings.Contains(setting, line) != (name == "new") {
				t.Errorf("%s: %s has %q", name, file, setting)
			}
		}
	}
}
