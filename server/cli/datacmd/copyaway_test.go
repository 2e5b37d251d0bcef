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
		"mkdir far; cp {{file}} far",
		"cp {{file}} far && false && cp {{file}} weekly/; true",
		"[ ! -s {{file}} ] && echo empty; cp {{file}} far",
		"cp {{file}} no/ && exit 0; cp {{file}} far",
		"\ncp {{file}} far\nrm far/old\n# {{file}}; is safe\n\ntrue\n",
		"cp {{file}} no/ ||\ncp {{file}} far; true",
		"cp {{file}} no/; if [ $? != 0 ]; then cp {{file}} far; fi",
		"set -eu; false && cp {{file}} weekly/\ncp {{file}} far",
		"for to in no/ far; do cp {{file}} $to && break; done; true",
		"mkdir -p far; cp {{file}} far & wait",
		`find b -type f -exec cp {} far \; ; test 'a;b' = a\;b`,
		"sh -e <<END; true\ncd far;\ncp {{file}} .\nEND\ntrue",
		"case a in a) cp {{file}} \\\nfar;; esac; exec 7>&-; true",
	} {
		if hasCopy, output, err := copied(t, command); !hasCopy || err != nil || strings.Contains(output, "pogod: ") {
			t.Errorf("%q: copied: %t, %v\n%s", command, hasCopy, err, output)
		}
	}
}

func TestACopyThatFailsBeforeTheLastStatement(t *testing.T) { // likewise
	for command, want := range map[string]string{
		"cp {{file}} no/\necho cleaned":                        "status 1 in its line 1",
		"\n# away\ncp {{file}} no/; true":                      "status 1 in its line 3",
		"cp {{file}} {{file}}.z\ncat {{file}}.z | false\ntrue": "in its line 2",
		"cp {{file}} far\nfalse\n":                             "exit status 1",
	} {
		if _, _, err := copied(t, command); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", command, err)
		}
	}
	if _, output, _ := copied(t, "cp {{file}} no/ && true; true"); !strings.Contains(output, "status 1 in its line 1") {
		t.Errorf("a failure that may be meant is not shown: %s", output)
	}
}

func TestAFailureOnlyWarnsIfALaterCopySucceeds(t *testing.T) { // likewise
	for command, onlyWarns := range map[string]bool{
		"rm {{file}}.gz; cp {{file}} far":                   true,
		"cp {{file}} no/\ncp {{file}} far\necho done\n":     true,
		"cp {{file}} no/; cp {{file}} far && exit 0; false": true,

		"cp {{file}} far; cp {{file}} no/; true":           false,
		"cat {{file}} no; cp {{file}} no/ && true; true":   false,
		"cat {{file}} no; exit 0; cp {{file}} far":         false,
		"cat {{file}} no; true\n# {{file}}\n# or {{file}}": false,
	} {
		hasCopy, output, err := copied(t, command)
		hasWarned := hasCopy && strings.Contains(output, "gone on after exit status 1 in its line 1")
		if (err == nil) != onlyWarns || hasWarned != onlyWarns {
			t.Errorf("%q: copied: %t, %v\n%s", command, hasCopy, err, output)
		}
	}
}

func TestACopyThatDoesNotReadTheBackup(t *testing.T) { // likewise
	w := watchFile(t.TempDir())
	defer w.close()
	if w.events == notWatched {
		t.Skip("files cannot be watched here")
	}

	for command, want := range map[string]string{
		"cat >far/{{name}}":     "has read its input",
		"gzip >far/x":           "has read its input",
		"dd | cat >far/x":       "has read its input",
		"cp -R typo far; true ": "in its line 1",

		"false {{file}}; echo {{file}}": "in its line 1",
	} {
		if _, _, err := copied(t, command); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", command, err)
		}
	}
	for _, command := range []string{"touch copy-later", "false && cp {{file}} far\n\ntrue"} {
		if _, output, err := copied(t, command); err != nil || !strings.Contains(output, "has not opened the backup") {
			t.Errorf("%q: %v\n%s", command, err, output)
		}
	}
}
