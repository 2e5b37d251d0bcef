package phpext

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// internalsOf is the version of FrankenPHP whose private parts the host is known to fit.
const internalsOf = "v1.12.7"

const checkInternals = `The host uses private parts of FrankenPHP, and no compiler checks them. Compare both versions:
  - ext/turn.c, ext/turn.go: the five wrapped functions have the same C signatures, are still called from C, and come
    in the same order. A thread or worker script that is warm does nothing before it looks for a request.
  - inbox.go: phpThreads, validate and the fields that it names have the same types. ServeHTTP does nothing new before
    it hands a request over, and a thread still reads its own requestChan.
  - Every other file that "git grep -F ` + internalsOf + ` phpext" finds: its comment says what it relies on.
Then run the tests of phpext and server/front with PHP, and name the new version in those comments and in internalsOf.`

func TestFrankenPHPIsTheOneWhoseInternalsAreUsed(t *testing.T) {
	mod, err := os.ReadFile("../go.mod")
	if err != nil {
		t.Fatal(err)
	}

	// A replace directive is a second mention.
	mentions := regexp.MustCompile(`github\.com/dunglas/frankenphp \S+`).FindAllString(string(mod), -1)
	if len(mentions) != 1 || !strings.HasSuffix(mentions[0], " "+internalsOf) {
		t.Errorf("go.mod has %q, not only %s.\n%s", mentions, internalsOf, checkInternals)
	}
}
