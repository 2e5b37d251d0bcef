package doctor

import (
	"strings"
	"testing"
)

func TestPHPIsMissedOnlyIfItIsNeeded(t *testing.T) {
	t.Parallel()
	const schedule = "[[schedule]]\nname = 'a'\nevery = '1h'\n"
	for tables, want := range map[string]string{
		"":                            "ok",
		"[[worker]]\nprocesses = 0":   "ok",
		schedule + "payload = 'a'":    "ok",
		"[[worker]]":                  "warning",
		"[[pool]]":                    "warning",
		schedule + "script = 'a.php'": "warning",
	} {
		p := newPlace(t)
		p.add("[web]\nenabled = false\n" + tables)
		if got := p.examine(); !strings.Contains(got, "\n"+want+": PHP: ") {
			t.Errorf("%q: want %s for PHP in\n%s", tables, want, got)
		}
	}
}
