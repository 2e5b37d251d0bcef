package scaffold

import (
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
)

const withDoctrine = `{"require": {"symfony/messenger": "*", "symfony/runtime": "*", "pogod/pogod": "*",
	"doctrine/doctrine-bundle": "*"}}`

func lookAtShop(t *testing.T, more map[string]string) *Plan {
	t.Helper()
	files := map[string]string{
		"bin/console": `new Shop\Kernel($env);`, bundlesFile: bundleClass, "public/index.php": "",
		"composer.json": withDoctrine,
	}
	maps.Copy(files, more)

	p, err := Look(directory(t, files), Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// addOutbox writes the plan with an outbox, and describes the result.
func addOutbox(t *testing.T, p *Plan) string {
	t.Helper()
	if err := p.AddOutbox("orders"); err != nil {
		t.Fatal(err)
	}
	for _, change := range p.Changes {
		if err := change.Write(p.Dir); err != nil {
			t.Fatal(err)
		}
	}

	noEnv := func(string) (string, bool) { return "", false }
	cfg, err := config.Check(config.Options{File: filepath.Join(p.Dir, config.DefaultFile), Env: noEnv})
	if err != nil {
		t.Fatal(err)
	}

	var workers []string
	for _, w := range cfg.Workers {
		workers = append(workers, w.Name)
	}
	return fmt.Sprintf("workers %s notes %s first %q second %q %s", workers, p.Notes,
		p.read(packagesDir+"/pogod.yaml"), p.read(packagesDir+"/pogod_outbox.yaml"), p.read(outboxScript))
}

func TestOutboxIsAddedOnce(t *testing.T) {
	t.Parallel()
	const settings = packagesDir + "/pogod.yaml"
	for _, c := range []struct{ file, text, want string }{
		{"README", "", "workers [default outbox]"},
		{"README", "", `first "pogod:\n    outbox: 'orders'`},
		{"README", "", `new Sweeper(new Shop\Kernel(`},
		{"README", "", "pogod:outbox --setup"},
		{config.DefaultFile, "[queue]\nauto_create = true", "workers [outbox]"},
		{config.DefaultFile, "worker = []", "Add to the workers"},
		{config.DefaultFile, "worker = [{name = 'mine', 'script' = 'outbox-worker.php'}]", "workers [mine]"},
		{config.DefaultFile, "[[schedule]]\nname = 'outbox'\nevery = '1h'", "workers [outbox]"},
		{settings, "pogod: {dashboard: false} # no outbox", `second "pogod:\n    outbox: 'orders'`},
		{settings, "pogod:\n  outbox: [a, b]", `second ""`},
		{
			"composer.lock",
			`{"packages": [{"name": "doctrine/orm"}, {"name": "doctrine/doctrine-migrations-bundle"}]}`,
			"doctrine:migrations:diff",
		},
	} {
		p := lookAtShop(t, map[string]string{c.file: c.text})
		if got := addOutbox(t, p); !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in %s", c.text, c.want, got)
		}

		again, err := Look(p.Dir, Listen{}, "")
		if err != nil || again.AddOutbox("orders") != nil || len(again.Changes) > 0 {
			t.Errorf("%s: the second run has %v, %v", c.text, again, err)
		}
	}
}

func TestOutboxIsOfferedWhereItCanBeAdded(t *testing.T) {
	t.Parallel()
	without := func(name string) string { return strings.Replace(withDoctrine, name, "other", 1) }
	for _, c := range []struct {
		composer, connection, refusal string
		offered                       bool
	}{
		{withDoctrine, "a, b", "one connection", true},
		{withDoctrine, "", "one connection", true},
		{without("pogod/pogod"), "default", "needs the package", true},
		{without(doctrineBundle), "default", "needs Doctrine", false},
		{without("symfony/messenger"), "default", "needs Symfony", false},
	} {
		p := lookAtShop(t, map[string]string{"composer.json": c.composer})
		if err := p.AddOutbox(c.connection); err == nil || !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("%+v: the error is %v", c, err)
		}

		p.OfferOutbox()
		if strings.Contains(fmt.Sprint(p.Notes), "--outbox") != c.offered {
			t.Errorf("%+v: the notes are %q", c, p.Notes)
		}
	}
}
