package bench

import (
	"testing"
	"testing/fstest"
)

func TestOnlyAllowedCoresCount(t *testing.T) {
	t.Parallel()
	root := fstest.MapFS{"proc/stat": {Data: []byte(
		"cpu  9 9 9 9 9 9 9 9\ncpu0 9 9 9 9 9 9 9 9\ncpu1 100 0 50 700 900 0 25 25 0 0\nintr 1 2 3 4 5 6 7 8\n")}}
	if cores, busy := readCores(root, func(core int) bool { return core == 1 }); cores != 1 || busy != 2 {
		t.Error(cores, busy)
	}
}

func TestTheQuotaOfAnOuterGroupCounts(t *testing.T) {
	t.Parallel()
	for groups, file := range map[string]string{
		"0::/slice/pogod\n":                       "sys/fs/cgroup/slice/cpu.stat",
		"3:cpuset:/\n2:cpu,cpuacct:/docker/abc\n": "sys/fs/cgroup/cpu/cpu.stat",
	} {
		periods, throttled := readQuota(fstest.MapFS{
			"proc/self/cgroup": {Data: []byte(groups)}, file: {Data: []byte("nr_periods 10\nnr_throttled 7\n")},
		})
		if periods != 10 || throttled != 7 {
			t.Error(groups, periods, throttled)
		}
	}
}
