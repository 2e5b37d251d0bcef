//go:build php

package node_test

import (
	"os"
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2ELimitsOfUploadsInPHPIniHold(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ phpIni, keys, want string }{
		"PHP's own":  {"post_max_size = 8M", "", "64M 32M"},
		"chosen":     {"post_max_size = 512M\nupload_max_filesize = 1M", "", "512M 1M"},
		"the node's": {"post_max_size = 512M", `ini = { post_max_size = "8M" }`, "8M 32M"},
		"no fork":    {"upload_max_filesize = 100M", "fork = false", "64M 100M"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newCodeSite(t, false, c.keys, "")
			s.usePHPIni(t, c.phpIni)
			s.serve(t)

			const code = `echo ini_get('post_max_size'), ' ', ini_get('upload_max_filesize');`
			s.runs(t, "/", code, "200 "+c.want)
			s.runs(t, "/", code, "200 "+c.want)
		})
	}
}

func TestE2EUserIni(t *testing.T) {
	t.Parallel()
	inAllWays(t, func(t *testing.T, worker bool, fork string) {
		s := newCodeSite(t, worker, fork+"\nini = { user_agent = 'node' }", "scripts = ['/', 'sub/tool.php']")
		root := filepath.Join(s.Home, "public")
		if err := os.Mkdir(filepath.Join(root, "sub"), 0o700); err != nil {
			t.Fatal(err)
		}
		for name, text := range map[string]string{
			"../guard.php":  `<?php const GUARD = 'guarded';`,
			"../.user.ini":  "from = above",
			"sub/tool.php":  `<?php require __DIR__ . '/../index.php';`,
			"sub/.user.ini": "precision = 7\nnot valid (",
			".user.ini": "auto_prepend_file = " + s.Home + "/guard.php\nprecision = 5\nmax_execution_time = 9\n" +
				"user_agent = file\ndisplay_errors = 1\nmax_input_time = 1\nallow_url_fopen = 0\nlist[] = 1\n",
		} {
			harness.WriteFile(t, filepath.Join(root, name), []byte(text))
		}
		s.serve(t)

		s.runs(t, "/", `echo GUARD, ini_get('from'), ' ', ini_get('max_execution_time');`, "200 guarded 9")
		s.runs(t, "/", `foreach (['user_agent', 'display_errors', 'max_input_time', 'allow_url_fopen'] as $name) `+
			`echo ini_get($name), ' ';`, "200 node 0 -1 1 ")
		if !worker {
			s.runs(t, "/sub/tool.php", `echo GUARD, ini_get('precision');`, "200 guarded7")
		}
		s.runs(t, "/", `echo ini_get('precision');`, "200 5")
	})
}
