package datacmd

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// copied runs a command beside the backup b/x and the folder far. It reports whether far/x is a copy then.
func copied(t *testing.T, command string) (hasCopy bool, output string, err error) {
	t.Helper()
	t.Chdir(t.TempDir())
	path, err := filepath.Abs("b/x")
	err = errors.Join(err, os.Mkdir("b", 0o700), os.Mkdir("far", 0o700), os.WriteFile(path, []byte("jobs"), 0o600))
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	err = copyCommand(command).run(t.Context(), path, &out)
	content, _ := os.ReadFile("far/x")
	return string(content) == "jobs", out.String(), err
}

func TestCopiesThatWork(t *testing.T) { // not parallel: it changes the working directory
	for _, command := range []string{
		"cp -R b/. far && cat", // as ssh reads its input
		"mv b/{{name}} far && cat",
		"ln b/{{name}} far && cat",
		"mkdir far || true; cp {{file}} far",
		"[ ! -s {{file}} ] && echo empty; cp {{file}} far",
		"test -d weekly && cp {{file}} weekly/\n\n# {{file}}; is safe\ncp {{file}} far",
		"cp {{file}} no/ ||\ncp {{file}} far; true",
		"if ! cp {{file}} no/; then cp {{file}} far; fi",
		"for to in no/ far; do if cp {{file}} $to; then break; fi; done; true",
		"cp {{file}} far; [ -d weekly ] && cp {{file}} weekly/",
		"[ -d weekly ] || [ -d daily ] && exit 1; [ -d far ] && cat <<END >far/note && cp {{file}} far\nsent\nEND",
		"cp {{file}} far; { [ -d weekly ] && [ -f weekly/new ]; } && rm far/x",
		"cp {{file}} far; ( [ -d weekly ] && [ -d far ] ) && rm far/x",
		"cp {{file}} far; ! echo ERROR | grep -q ERROR && rm far/x",
		"{ cp {{file}} no/ && echo sent; } || cp {{file}} far",
		"mkdir -p far; cp {{file}} far & wait",
		`find b -type f -exec cp {} far \; ; test 'a;b' = a\;b`,
		"sh -e <<END; true\ncd far;\ncp {{file}} .\nEND\ntrue",
		"case a in a) cp {{file}} \\\nfar;; esac; exec 7>&-; true",
	} {
		if hasCopy, output, err := copied(t, command); !hasCopy || err != nil {
			t.Errorf("%q: copied: %t, %v\n%s", command, hasCopy, err, output)
		}
	}
}

func TestAnyFailedStatementFailsTheCopy(t *testing.T) { // likewise
	for _, command := range []string{
		"gzip -k {{file}}\ncp {{file}}.gz no/\nrm {{file}}.gz",
		"gzip -k {{file}} && cp {{file}}.gz no/ && rm {{file}}.gz\necho done",
		"cp {{file}} no/ && true; cp {{file}} far",
		"\n# away\ncp {{file}} no/; true",
		"cat {{file}} | false | cat\ntrue",
		"for to in no/ far; do cp {{file}} $to; done",
		"[ -s {{file}} ] && cp {{file}} no/; true",
		"cp {{file}} far\nfalse\n",
		"gzip <{{file}} >x.gz; [ -s x.gz ] && cp x.gz no/ && echo sent; rm x.gz",
		"for to in no/ far; do cp {{file}} $to && echo sent; done",
		"cp {{file}} x && [ -d no ] && mv x far; true",
		"cp {{file}} x && ! true; true",
		"cp {{file}} far; [ -d no ] && [ -d far ]; true",
		"echo no/ | while read to; do cp {{file}} $to && echo sent; true; done",
		"cp {{file}} no/ || { cp {{file}} no/ && echo sent; true; }; true",
		"(cp {{file}} no/ && echo sent; echo tidy)",
		"if true; then cp {{file}} no/ && echo sent; true; fi",
	} {
		if _, _, err := copied(t, command); err == nil || !strings.Contains(err.Error(), "exit status 1") {
			t.Errorf("%q: %v", command, err)
		}
	}
}

func TestACopyThatDoesNotReadTheBackup(t *testing.T) { // likewise
	w := watchFile(t.TempDir())
	defer w.close()
	if w.events == notWatched {
		t.Skip("files cannot be watched here")
	}

	for _, command := range []string{"cat >far/{{name}}", "gzip >far/x", "echo {{file}}", "touch copy-later"} {
		if _, _, err := copied(t, command); err == nil || !strings.Contains(err.Error(), "without opening the backup") {
			t.Errorf("%q: %v", command, err)
		}
	}
}
