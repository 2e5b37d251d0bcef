package cli

import (
	"strings"
	"testing"
)

func TestBenchRefusesBadValues(t *testing.T) {
	t.Parallel()
	for flags, want := range map[string]string{
		"--for 0s":                       "--for must be from 100ms to 1h",
		"--for 2h":                       "--for must be from 100ms to 1h",
		"--callers 0":                    "--callers must be from 1 to 1000",
		"--callers 1001":                 "--callers must be from 1 to 1000",
		"--size big":                     "--size must be",
		"--size 0":                       "--size must be from 1 byte to 15 MiB",
		"--size 16MiB":                   "--size must be from 1 byte to 15 MiB",
		"--size 2MiB":                    "--callers must be at most 8",
		"--admin http://127.0.0.1:22000": "on the node's machine",
	} {
		code, _, said := run(Deps{}, append([]string{"bench", "--data", t.TempDir()}, strings.Fields(flags)...)...)
		if code != ExitUsage || !strings.Contains(said, want) {
			t.Errorf("%s: %d, %s", flags, code, said)
		}
	}
}
