package web

import (
	"strings"
	"testing"

	"pogod/server/web/rules"
)

// A path of many parts that look like scripts costs no more for being longer.
func TestLongPathOfScripts(t *testing.T) { // alone, for it counts allocations: each look at the disk has some
	h := New(siteRoot(t), "index.php", echoRunner{}, discard())
	cost := func(parts int) float64 {
		p := strings.Repeat("/a.php", parts)
		return testing.AllocsPerRun(1, func() { h.find(p, "GET") })
	}
	if short, long := cost(1000), cost(5000); long > 2*short {
		t.Errorf("%v allocations for 1,000 parts, %v for 5,000", short, long)
	}

	rest := strings.Repeat("/a.php", 5000)
	if k, script, info := h.find("/admin/tool.php"+rest, "GET"); k != rules.Script ||
		script != "/admin/tool.php" || info != rest {
		t.Errorf("a script before a long path: %d %q", k, script)
	}
}
