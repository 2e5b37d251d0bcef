//go:build php

package node_test

import "testing"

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
