package clustercmd

import (
	"strings"
	"testing"

	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// The others of a cluster that is lost are not to run again. Those that have gone on without this
// node have jobs of their own, and are.
func TestRecoverSaysWhatBecomesOfTheOthers(t *testing.T) {
	t.Parallel()
	for overtaken, want := range map[bool][]string{
		false: {"up to entry 7 of term 3", "never start them again", "pogod cluster token"},
		true:  {"up to entry 7 of term 3", "leave them and their data as they are", "pogod serve --data /d"},
	} {
		var out strings.Builder
		l := &local.Node{Config: &config.Config{}, Console: console.New("dev", nil, &out, nil)}
		err := printRecovered(l, &Recovery{
			Node: "a", Cluster: "c", DataDir: "/d", Index: 7, Term: 3, LeftBehind: []string{"b"}, Overtaken: overtaken,
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range want {
			if !strings.Contains(out.String(), text) {
				t.Errorf("overtaken %v: no %q in %s", overtaken, text, out.String())
			}
		}
		if overtaken && strings.Contains(out.String(), "never start") {
			t.Error(out.String())
		}
	}
}
