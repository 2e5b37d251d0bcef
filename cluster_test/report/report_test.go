package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const (
	goResults = `<testsuites><testsuite name="pogod/queue">
		<testcase classname="pogod/queue" name="TestQuick" time="0.1"></testcase>
		<testcase classname="pogod/queue" name="TestTable" time="0"><failure>text</failure></testcase>
		<testcase classname="pogod/queue" name="TestTable/a" time="4"><failure>text</failure></testcase>
		<testcase classname="pogod/queue" name="TestTable/a/inner" time="4"></testcase>
		<testcase classname="pogod/queue" name="TestTable/b/c" time="5"><skipped/></testcase>
	</testsuite></testsuites>`

	phpResults = `<testsuites><testsuite><testsuite>
		<testcase class="Pogod\Tests\MoveTest" name="testBack with data set &quot;a/b/c&quot;" time="7"><error/></testcase>
		<testcase class="Pogod\Tests\MoveTest" name="testBack with data set #1" time="5"/>
	</testsuite></testsuite></testsuites>`
)

// runStages runs a script between begin_stages and end_stages. It returns the output, and whether the run has passed.
func runStages(t *testing.T, script string) (output string, hasPassed bool) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "bash", "-euo", "pipefail", "-c",
		`. scripts/progress.sh; . scripts/stages.sh; begin_stages "$DIR"; `+script+`; end_stages "POGOD_SEED=7 .ci/run long"`)
	cmd.Dir = "../.."
	cmd.Env = append(os.Environ(), "DIR="+filepath.Join(t.TempDir(), "run"), "TEST_ONLY=",
		"OF_GO="+goResults, "OF_PHP="+phpResults)
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

func requireInOrder(t *testing.T, output string, parts ...string) {
	t.Helper()
	rest := strings.Join(strings.Fields(output), " ")
	for _, part := range parts {
		var isFound bool
		if _, rest, isFound = strings.Cut(rest, part); !isFound {
			t.Fatalf("%q is missing, or too early:\n%s", part, output)
		}
	}
}

func TestARunGoesOnAndNamesAllFailures(t *testing.T) {
	t.Parallel()
	output, hasPassed := runStages(t, `
		stage test sh -c 'echo "$OF_GO" >"$TEST_RESULTS/go.1.xml"; exit 1'
		stage lint sh -c 'echo "a.php has a wrong type"; exit 1'
		stage build true
		stage test-laravel sh -c 'echo "$OF_PHP" >"$TEST_RESULTS/remote.xml"; : >"$TEST_RESULTS/died.xml"; exit 1'`)

	if hasPassed {
		t.Error("the run has passed")
	}
	requireInOrder(t, output,
		"12 test-laravel remote MoveTest::testBack 9 test pogod/queue TestTable 0 test pogod/queue TestQuick",
		"test failed", "lint failed", "build passed", "test-laravel failed",
		"pogod/queue TestTable/a To repeat it: POGOD_SEED=7 .ci/run long test TestTable ==",
		"| a.php has a wrong type To repeat it: POGOD_SEED=7 .ci/run long lint ==",
		`remote MoveTest::testBack with data set "a/b/c" died has ended without its results`,
		"long test-laravel MoveTest::testBack",
		"3 passed, 4 failed, 1 skipped")
}

func TestARunNamesWhatHasFailedOutsideOfTests(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":           "module broken\n",
		"typo/a_test.go":   "package typo\nvar _ = unknown",
		"panics/a_test.go": "package panics\nimport `testing`\nfunc TestIt(*testing.T) { panic(`on purpose`) }",
		"0.log":            "There was 1 error:\n\n1) ShopTest\nException: no database\n\nERRORS!\n",
	} {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}

	output, _ := runStages(t, `export BROKEN='`+dir+`'
		stage test env -C "$BROKEN" "$PWD/scripts/go-test.sh" ./...
		stage test-laravel bash -c '. scripts/progress.sh; . scripts/phpunit.sh
			false & pids=($!) titles=(Part); await_parts "$BROKEN"'`)

	requireInOrder(t, output, "FAILED: test,",
		"broken/panics TestIt | panic: on purpose", "broken/typo TestMain | FAIL broken/typo [build failed]",
		"FAILED: test-laravel,", "Part has failed: | 1) ShopTest | Exception: no database")
}

func TestTheVerdictOfARun(t *testing.T) {
	t.Parallel()
	const sound = `sh -c 'echo "$OF_PHP" | sed "s,<error/>,," >"$TEST_RESULTS/a.xml"'`
	for name, c := range map[string]struct {
		script string
		passes bool
	}{
		"all pass":                      {"stage a true; stage b " + sound, true},
		"an early stage fails":          {"stage a false; stage b true", false},
		"a stage hides a failed test":   {`stage a sh -c 'echo "$OF_GO" >"$TEST_RESULTS/go.1.xml"'`, false},
		"a stage reports a fault":       {`stage a sh -c 'echo a warning >"$TEST_RESULTS/faults"'`, false},
		"the tests asked for have run":  {"TEST_ONLY='MoveTest|MoveTest::testBack' stage a " + sound, true},
		"a test asked for has not run":  {"TEST_ONLY='MoveTest|MoveTest::testBac' stage a " + sound, false},
		"it has run in its process":     {"TEST_ONLY=a/MoveTest stage a " + sound, true},
		"it has run only in another":    {"TEST_ONLY=b/MoveTest stage a " + sound, false},
		"a stage leaves a process open": {`stage a sh -c 'tail -f /dev/null --pid $PPID &'`, true},
	} {
		if output, hasPassed := runStages(t, c.script); hasPassed != c.passes {
			t.Errorf("%s: passed is %v\n%s", name, hasPassed, output)
		}
	}
}
