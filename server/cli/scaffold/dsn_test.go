package scaffold

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// bundlesPattern returns the pattern by which the Symfony bundle finds pogod's DSN inside a wrapped one.
func bundlesPattern(t *testing.T) *regexp.Regexp {
	t.Helper()
	source, err := os.ReadFile("../../../php/symfony/src/Messenger/Dsn.php")
	if err != nil {
		t.Fatal(err)
	}

	parts := regexp.MustCompile(`preg_match\('~(.*)' \. self::SCHEME \. '(.*)~', \$dsn`).FindSubmatch(source)
	if parts == nil || !strings.Contains(string(source), "const SCHEME = '"+scheme+"';") {
		t.Fatal("Settings.php has another scheme, or the pattern of unwrap() was not found")
	}
	return regexp.MustCompile(string(parts[1]) + scheme + string(parts[2]))
}

func TestInitUnwrapsADSNAsTheBundleDoes(t *testing.T) {
	t.Parallel()
	bundle := bundlesPattern(t)
	for _, dsn := range []string{
		"trace(pogod://mail)", "trace(trace(pogod://mail?auto_setup=0))", "trace(pogod://)", "trace( pogod://mail)",
		"open-telemetry(pogod://mail)", "a.b+c_2(pogod://mail)",
		"trace(sync://)", "trace(xpogod://mail)", "(pogod://mail)", "a b(pogod://mail)", "sync://(pogod://mail)",
	} {
		var got, want string
		if found := ourDSN.FindStringSubmatch(dsn); found != nil {
			got = scheme + found[1]
		}
		if found := bundle.FindStringSubmatch(dsn); found != nil {
			want = found[1]
		}
		if got != want {
			t.Errorf("in %q, init finds %q and the bundle %q", dsn, got, want)
		}
	}
}
