package scaling

import (
	"fmt"
	"os"
	"testing"
	"testing/fstest"
	"time"
)

func file(values ...any) *fstest.MapFile {
	return &fstest.MapFile{Data: fmt.Appendln(nil, values...)}
}

func TestRoom(t *testing.T) {
	t.Parallel()
	const mib = 1 << 20
	const v1, v2 = "sys/fs/cgroup/memory/", "sys/fs/cgroup/"
	for name, c := range map[string]struct {
		files fstest.MapFS
		want  int // of 100 MiB each
	}{
		"no cgroup": {fstest.MapFS{}, 40},
		"a limit above the node's group": {fstest.MapFS{
			"proc/self/cgroup":    file("0::/a/b"),
			v2 + "a/b/memory.max": file("max"), v2 + "a/b/memory.current": file(mib),
			v2 + "a/memory.max": file(1000 * mib), v2 + "a/memory.current": file(900 * mib),
			v2 + "a/memory.stat": file("anon 1\nactive_file", 100*mib, "\ninactive_file", 200*mib),
		}, 3},
		"over memory.high": {fstest.MapFS{
			"proc/self/cgroup": file("0::/"),
			v2 + "memory.high": file(1000 * mib), v2 + "memory.current": file(1100 * mib),
		}, 0},
		"version 1 in a container": {fstest.MapFS{
			"proc/self/cgroup":           file("5:cpu:/x\n4:memory:/docker/1"),
			v1 + "memory.limit_in_bytes": file(1000 * mib), v1 + "memory.usage_in_bytes": file(800 * mib),
			v1 + "memory.stat": file("inactive_file 0\ntotal_inactive_file", 100*mib),
		}, 2},
	} {
		pages := mib / os.Getpagesize()
		c.files["proc/meminfo"] = file("MemTotal:", 10_000<<10, "kB\nMemAvailable:", 5000<<10, "kB")
		c.files["proc/7/statm"] = file(999*pages, 130*pages, 30*pages, 0)
		if got := (&kernel{root: c.files}).Room([]int{6, 7}); got != c.want {
			t.Errorf("%s: room for %d, want %d", name, got, c.want)
		}
		leaving := &kernel{root: c.files, reserved: func() int64 { return 100 * mib }}
		if got := leaving.Room([]int{7}); got != max(c.want-1, 0) {
			t.Errorf("%s: room for %d beside large jobs", name, got)
		}
	}
	if got := (&kernel{root: fstest.MapFS{}}).Room(nil); got < 1024 {
		t.Errorf("without /proc there is room for only %d", got)
	}
}

func TestCrowded(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{}
	k := &kernel{root: files}
	now, ran, waited := time.Hour, time.Minute, time.Minute
	const ms = time.Millisecond
	for _, step := range []struct {
		what               string
		later, ran, waited time.Duration
		want               bool
	}{
		{"the first reading", 0, 0, 0, false},
		{"pages have a processor", 50 * ms, 50 * ms, 2 * ms, false},
		{"idle processes wake", 50 * ms, ms / 10, 40 * ms, false},
		{"pages wait", 50 * ms, 20 * ms, 30 * ms, true},
		{"a lull", 50 * ms, 0, 0, true},
		{"they have stopped", crowdedFor, 0, 0, false},
		{"the last reading is old", time.Minute, time.Minute, time.Minute, false},
	} {
		now, ran, waited = now+step.later, ran+step.ran, waited+step.waited
		files["proc/7/task/8/schedstat"] = file(int64(ran), int64(waited), 1)
		if got := k.Crowded([]int{7}, now); got != step.want {
			t.Errorf("%s: %t", step.what, got)
		}
	}
}
