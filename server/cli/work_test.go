package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"pogod/server/cli/remote"
	"pogod/server/cli/scaffold"
)

// A supervisor that knew fewer nodes than its workers would fall silent with those, and lose its jobs.
func TestASupervisorReadsEachListOfNodesThatPHPReads(t *testing.T) {
	t.Setenv("POGOD_URL", "")
	for value, want := range map[string]string{
		`http://a:1,http://b:2 # both`: "[http://a:1 http://b:2]",
		`"http://a:1, http://b:2"`:     "[http://a:1 http://b:2]",
		`'http://a:1 https://b' # "x"`: "[http://a:1 https://b]",
		`http://a:1;http://b:2;`:       "[http://a:1 http://b:2]",
		`http://a/p;http://b/p`:        "[http://a/p http://b/p]",
		`http://a/p,q;r`:               "[http://a/p,q;r]",
		`"http://${A}:${NO_PORT:-1}"`:  "[http://b:1]",
		"\"http://a:1,\nhttp://b:2\"":  "[http://a:1 http://b:2]",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, ".env"), []byte("POGOD_URL="+value+"\r\nA=\"b\"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if app, err := remote.OfApplication(dir, scaffold.Dotenv(dir)); err != nil || fmt.Sprint(app.URLs) != want {
			t.Errorf("%s: %v, %v", value, app.URLs, err)
		}
	}
}
