package config

import (
	"strings"
	"testing"
)

func TestASettingWithoutEffectIsRefusedIfItAsksForSafety(t *testing.T) {
	t.Parallel()
	const (
		three    = "[cluster]\nbootstrap_expect = 3\n"
		includes = "[node]\ninclude = 'app.toml'\n"
		public   = includes + "[web]\nlisten = '0.0.0.0:8080'\n"
		domains  = "[web]\ndomains = ['shop.example']\n"
	)
	secret := vars{"POGOD_CLUSTER_SECRET": strings.Repeat("0123456789abcdef", 2)}
	for name, c := range map[string]struct {
		file, included, also string
		env                  vars
		said                 string
	}{
		"three without a secret":  {file: three, said: "bootstrap_expect needs [cluster] secret"},
		"three with a secret":     {file: three, env: secret},
		"a member without it":     {file: three, also: ".pogod/cluster/"},
		"one":                     {file: "[cluster]\nbootstrap_expect = 1\n"},
		"three in an application": {file: includes, included: three, said: "this node would run alone"},
		"that on a member":        {file: includes, included: three, also: ".pogod/cluster/"},
		"revoked there":           {file: includes, included: "[cluster]\nrevoked = ['a']", said: "still be accepted"},
		"none revoked there":      {file: includes, included: "[cluster]\nrevoked = []"},
		"domains there":           {file: public, included: domains, said: "at 0.0.0.0:8080 without TLS"},
		"those on loopback":       {file: includes, included: domains},
		"those behind a proxy":    {file: public + "trusted_proxies = ['10.0.0.1']", included: domains},
		"no dashboard":            {file: "[admin]\ndashboard = false", said: `unknown key "dashboard"`},
		"a list in a variable":    {env: vars{"POGOD_CLUSTER_JOIN": "a:1"}, said: "can only be set in the file"},
		"one that the file uses":  {file: "[cluster]\njoin = ['${POGOD_CLUSTER_JOIN}']", env: vars{"POGOD_CLUSTER_JOIN": "a:1"}},
		"one that an included file uses": {
			file: includes, included: "[php]\nini = { a = '${POGOD_PHP_INI}' }", env: vars{"POGOD_PHP_INI": "1"},
		},
		"one that neither uses": {file: includes, env: vars{"POGOD_PHP_INI": "1"}, said: "can only be set in the file"},
		"a variable with NODE":  {env: vars{"POGOD_NODE_DATA_DIR": "/data"}, said: "did you mean POGOD_DATA_DIR?"},
		"the application's own": {env: vars{"POGOD_ENABLED": "true"}},
	} {
		top := lay(t, "pogod.toml="+c.file, "app.toml="+c.included, c.also+"/")
		if _, said := checkIn(top, "", Options{}, c.env); !strings.Contains(said, c.said) || c.said == "" && said != "" {
			t.Errorf("%s: %q", name, said)
		}
	}
}

func TestBackupsStayOffWorkerNodes(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]bool{
		`command = "pogod backup --dir b --keep 7"`:                  true,
		`command = "nice /usr/bin/pogod --data d backup --dir b"`:    true,
		"command = 'pogod backup --dir b'\nvoters_only = false":      false,
		`command = "pogod php artisan backup:run"`:                   false,
		`command = "pogod status && php tools.php backup --dir tmp"`: false,
	} {
		if got := parsed(t, "[[schedule]]\nname = 'a'\nevery = '1h'\n"+keys, nil).Schedules[0].VotersOnly; got != want {
			t.Errorf("%s: %t", keys, got)
		}
	}
}
