package processes

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/server/config"
)

func TestNodeWithoutPagesStartsOnlyItsWorkers(t *testing.T) {
	t.Parallel()
	cfg := &config.Config{Workers: []config.Worker{{Host: config.Host{Name: "mail", Processes: 1}}}}
	if sets := (&Plan{}).Sets(cfg); len(sets) != 1 || sets[0].Spec.Name != "worker/mail" {
		t.Errorf("%+v", sets)
	}

	cfg.Web.Enabled = true
	if sets := (&Plan{}).Sets(cfg); len(sets) != 3 {
		t.Errorf("with pages: %+v", sets)
	}
}

func TestAutoWorksAheadOnlyOnASingleNode(t *testing.T) {
	t.Parallel()
	for setting, want := range map[config.Switch][2]bool{
		config.Off: {false, false}, config.On: {true, true}, config.Auto: {true, false},
	} {
		cfg := &config.Config{Workers: []config.Worker{{WorkAhead: setting}}}
		alone, member := (&Plan{Alone: true}).Workers(cfg)[0], (&Plan{}).Workers(cfg)[0]
		if got := [2]bool{alone.WorkAhead, member.WorkAhead}; got != want {
			t.Errorf("setting %d: alone and in a cluster %v, want %v", setting, got, want)
		}
	}
}

func TestOnlyChosenLimitsOfPagesAreStrict(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]link.PageTime{
		"":                       {Timeout: 5 * time.Minute, Yields: true, CoversFinish: true},
		`timeout = "5m"`:         {Timeout: 5 * time.Minute, CoversFinish: true},
		`finish_timeout = "30s"`: {Timeout: 5 * time.Minute, Yields: true},
	} {
		path := filepath.Join(t.TempDir(), "pogod.toml")
		if err := os.WriteFile(path, []byte("[web]\n"+keys), 0o600); err != nil {
			t.Fatal(err)
		}
		cfg, err := config.Load(config.Options{File: path})
		if err != nil {
			t.Fatal(err)
		}
		if got := (&Plan{}).Sets(cfg)[1].Spec.PageTime; got != want {
			t.Errorf("%q: %+v, want %+v", keys, got, want)
		}
	}
}
