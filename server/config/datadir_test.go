package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// lay makes each of "folder/", "link>target" and "file=text" in a new directory. Later files are newer.
func lay(t *testing.T, entries ...string) string {
	t.Helper()
	top, err := os.MkdirTemp("", "top") // that of the test is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(top) })

	for i, entry := range entries {
		name, target, isLink := strings.Cut(entry, ">")
		name, text, _ := strings.Cut(name, "=")
		path := filepath.Join(top, name)
		err := os.MkdirAll(filepath.Dir(top+"/"+name), 0o700)
		switch {
		case err != nil, strings.HasSuffix(name, "/"):
		case isLink:
			err = os.Symlink(target, path)
		default:
			if err = os.WriteFile(path, []byte(text), 0o600); err == nil {
				err = os.Chtimes(path, time.Time{}, time.Unix(int64(1e9+i), 0))
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return top
}

// checkIn checks the pogod.toml of a directory in top, or no file. It returns the error as a text, with TOP for top.
func checkIn(top, dir string, o Options, env vars) (*Config, string) {
	o.Dir, o.Env = filepath.Join(top, dir), env.lookup
	for name := range env {
		o.Names = append(o.Names, name)
	}
	if o.File == "" && isFile(filepath.Join(o.Dir, DefaultFile)) == nil {
		o.File = DefaultFile
	}
	c, err := Check(o)
	if err != nil {
		return c, strings.ReplaceAll(err.Error(), top, "TOP")
	}
	return c, ""
}

func TestWhereTheDataGoes(t *testing.T) {
	t.Parallel()
	const (
		second    = "current>releases/2"
		inStorage = "releases/2/pogod.toml=[node]\ndata_dir = 'storage/.pogod'"
		shared    = "releases/2/storage>../../shared/storage"
		inRelease = "in one release of several"
	)
	for name, c := range map[string]struct {
		laid                  []string
		in, data, said, warns string
		flag                  string
	}{
		"a plain directory":      {laid: []string{"shop/"}, in: "shop", data: "shop/.pogod"},
		"a link to one":          {laid: []string{"disk/shop2/", "shop>disk/shop2"}, in: "shop", data: "shop/.pogod"},
		"a project in releases/": {laid: []string{"releases/shop/"}, in: "releases/shop", data: "releases/shop/.pogod"},
		"behind the link":        {laid: []string{"releases/2/", second}, in: "current", data: ".pogod"},
		"in the link's target":   {laid: []string{"releases/2/", second}, in: "releases/2", data: ".pogod"},
		"before the switch":      {laid: []string{"releases/2/", "releases/3/", second}, in: "releases/3", data: ".pogod"},
		"before the first link":  {laid: []string{"releases/1/"}, in: "releases/1", data: ".pogod"},
		"a link of any name":     {laid: []string{"releases/b/", "live>releases/b"}, in: "live", data: ".pogod"},
		"beside the link":        {laid: []string{"releases/2/", second}, data: ".pogod"},

		"shared storage": {
			laid: []string{"shared/storage/", inStorage, shared, second}, in: "current", data: "shared/storage/.pogod",
		},
		"shared storage without a file": {
			laid: []string{"shared/storage/.pogod/", shared, second}, in: "current", data: "shared/storage/.pogod",
		},
		"a shared .pogod": {
			laid: []string{"shared/jobs/", "releases/2/.pogod>../../shared/jobs", second}, in: "current", data: "shared/jobs",
		},
		"storage that is not shared": {
			laid: []string{"releases/2/storage/", inStorage, second}, in: "current",
			said: "let all releases share TOP/releases/2/storage",
		},
		"an empty .pogod":         {laid: []string{"releases/2/.pogod/", second}, in: "current", said: "remove that empty"},
		"a part of a release":     {laid: []string{"releases/2/api/", second}, in: "current/api", said: inRelease},
		"among other projects":    {laid: []string{"shop-2/", "current>shop-2"}, in: "current", said: inRelease},
		"among them by any link":  {laid: []string{"shop-2/", "shop>shop-2"}, in: "shop", said: inRelease},
		"in a folder of any name": {laid: []string{"builds/7/", "live>builds/7"}, in: "live", said: inRelease},
		"among sites": {
			laid: []string{"sites/blog/.pogod/node.json", "sites/shop/", "current>sites/shop"}, in: "current", said: inRelease,
		},
		"above a neighbour": {
			laid: []string{"blog/index.php", "releases/2/", second}, in: "current", said: "PHP of TOP/blog",
		},
		"a path that climbs": {
			laid: []string{"releases/2/pogod.toml=[node]\ndata_dir = '../../shared/jobs'", second}, in: "releases/2",
			data: "shared/jobs",
		},
		"a flag that climbs": {laid: []string{"releases/2/", second}, in: "releases/2", flag: "../../d", data: "d"},
		"by a flag":          {laid: []string{"releases/2/", second}, in: "current", flag: "d", data: "releases/2/d"},

		"the jobs are in this release": {
			laid: []string{"releases/2/.pogod/node.json", second}, in: "current", data: "releases/2/.pogod",
			warns: "moves them to TOP/.pogod",
		},
		"an old copy is in it": {
			laid: []string{"releases/2/.pogod/node.json", ".pogod/node.json", second}, in: "current",
			said: "TOP/.pogod has the jobs of all releases", warns: "will be deleted",
		},
		"two applications in one folder": {
			laid: []string{"releases/my-blog_1/.pogod/node.json", "releases/my-shop_1/", "my-shop>releases/my-shop_1"},
			in:   "my-shop", said: inRelease,
		},
		"above a staging site": {
			laid: []string{"staging/current/", "releases/2/", second}, in: "current", said: "PHP of TOP/staging",
		},
		"named by a commit": {laid: []string{"builds/e41b7c2/", "current>builds/e41b7c2"}, in: "current", data: ".pogod"},
		"the jobs are in another release": {
			laid: []string{"releases/10/.pogod/node.json", "releases/1/.pogod/node.json", "releases/2/", second},
			in:   "current", said: `mv -T "TOP/releases/1/.pogod" "TOP/.pogod"`,
		},
		"they have been moved": {
			laid: []string{"releases/1/.pogod/node.json", ".pogod/node.json", "releases/2/", second},
			in:   "current", data: ".pogod",
		},
		"the file names a new place": {
			laid: []string{"shared/storage/", inStorage, shared, second, ".pogod/node.json"}, in: "current",
			said: `mv -T "TOP/.pogod" "TOP/shared/storage/.pogod"`,
		},
		"a neighbour's jobs": {
			laid: []string{"blog/.pogod/node.json", "shop-2/pogod.toml=[node]\ndata_dir = '../jobs'", "shop>shop-2"},
			in:   "shop", data: "jobs",
		},
	} {
		top := lay(t, c.laid...)
		cfg, said := checkIn(top, c.in, Options{Data: c.flag}, nil)
		if !strings.Contains(said, c.said) || c.said == "" && (said != "" || cfg.Node.DataDir != filepath.Join(top, c.data)) {
			t.Errorf("%s: the data is in %s: %s", name, cfg.Node.DataDir, said)
		}

		warning := ""
		if err := cfg.DataAtRisk(); err != nil {
			warning = strings.ReplaceAll(err.Error(), top, "TOP")
		}
		if !strings.Contains(warning, c.warns) || c.warns == "" && warning != "" {
			t.Errorf("%s: it warns: %s", name, warning)
		}
	}
}

// A service manager names the working directory without links.
func TestTheApplicationStaysBehindItsLink(t *testing.T) {
	t.Parallel()
	top := lay(t, "releases/2/pogod.toml", "current>releases/2")
	c, said := checkIn(top, "releases/2", Options{}, nil)
	if said != "" || c.PHP.App != top+"/current" || c.File != top+"/current/pogod.toml" {
		t.Error(c.PHP.App, c.File, said)
	}
}

func TestAFileThatIsNamedInFullIgnoresTheWorkingDirectory(t *testing.T) {
	t.Parallel()
	top := lay(t, "releases/2/pogod.toml=[node]\ndata_dir = '../jobs'", "current>releases/2")
	c, said := checkIn(top, "releases/2", Options{File: top + "/current/pogod.toml"}, nil)
	if said != "" || c.Node.DataDir != top+"/jobs" {
		t.Error(c.Node.DataDir, said)
	}
}
