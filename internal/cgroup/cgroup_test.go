package cgroup

import (
	"slices"
	"testing"
	"testing/fstest"
)

func TestLimiting(t *testing.T) {
	t.Parallel()
	for own, want := range map[string][]Group{
		"":             nil,
		"nonsense\n":   nil,
		"3:cpuset:/\n": nil,
		"0::/\n":       {{"sys/fs/cgroup", 2}},
		"0::/../..\n":  {{"sys/fs/cgroup", 2}},
		"0::/a/b:c\n":  {{"sys/fs/cgroup/a/b:c", 2}, {"sys/fs/cgroup/a", 2}, {"sys/fs/cgroup", 2}},
		"4:memory:/m\n2:cpuacct,cpu:/a\n0::/": {
			{"sys/fs/cgroup/cpu/a", 1}, {"sys/fs/cgroup/cpu", 1}, {"sys/fs/cgroup", 2},
		},
	} {
		root := fstest.MapFS{"proc/self/cgroup": {Data: []byte(own)}}
		if got := Limiting(root, "cpu"); !slices.Equal(got, want) {
			t.Errorf("%q: %v, want %v", own, got, want)
		}
	}

	if got := Limiting(fstest.MapFS{}, "cpu"); got != nil {
		t.Errorf("without /proc: %v", got)
	}
}
