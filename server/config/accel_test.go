package config

import (
	"maps"
	"strings"
	"testing"
)

func TestAccelRedirect(t *testing.T) {
	t.Parallel()
	read := func(table string) (*Config, error) {
		o := Options{File: "f", Dir: "/srv", Env: vars{}.lookup}
		return build(o, &document{name: "f", data: []byte("[web]\naccel_redirect = " + table)})
	}

	c, err := read(`{ "/a" = "storage/", "/b/c/" = "/data" }`)
	if err != nil || !maps.Equal(c.Web.AccelRedirect, map[string]string{"/a/": "/srv/storage", "/b/c/": "/data"}) {
		t.Errorf("%+v %v", c, err)
	}

	for table, want := range map[string]string{
		`"storage"`:                   "a table of directories",
		`{ "storage" = "/a/" }`:       "prefixes such as",
		`{ "/a/../b/" = "x" }`:        "prefixes such as",
		`{ "/a%20b/" = "x" }`:         "prefixes such as",
		`{ "/a" = "x", "/a/" = "y" }`: "twice",
		`{ "/a/" = 1 }`:               "a string in quotes",
		`{ "/a/" = "" }`:              `accel_redirect."/a/"`,
	} {
		if _, err := read(table); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", table, err)
		}
	}
}
