package harness

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
)

// CI may keep only the last lines of a failed test, so these must say why it has failed. Tables follow the errors of a
// load, so those errors are repeated after all clean-ups.

// verdicts has the errors so far of each running test that has a node.
var verdicts = struct {
	mu     sync.Mutex // guards errors
	errors map[testing.TB][]string
}{errors: map[testing.TB][]string{}}

// Errorf is t.Errorf. If the test has a node, its output also ends with the error.
func Errorf(t testing.TB, format string, args ...any) {
	t.Helper()
	text := fmt.Sprintf(format, args...)
	t.Error(text)

	verdicts.mu.Lock()
	defer verdicts.mu.Unlock()
	if earlier, hasVerdict := verdicts.errors[t]; hasVerdict {
		verdicts.errors[t] = append(earlier, text)
	}
}

// Fatalf is Errorf, and ends the test.
func Fatalf(t testing.TB, format string, args ...any) {
	t.Helper()
	Errorf(t, format, args...)
	t.FailNow()
}

// Check ends the test if there is an error.
func Check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// endWithVerdict repeats the errors of Errorf after the clean-ups that are registered from now on. Only its first call
// for a test counts.
func endWithVerdict(t testing.TB) {
	verdicts.mu.Lock()
	defer verdicts.mu.Unlock()
	if _, hasVerdict := verdicts.errors[t]; hasVerdict {
		return
	}

	verdicts.errors[t] = nil
	t.Cleanup(func() {
		verdicts.mu.Lock()
		all := verdicts.errors[t]
		delete(verdicts.errors, t)
		verdicts.mu.Unlock()

		if len(all) > 0 {
			t.Logf("why %s has failed:\n%s", t.Name(), strings.Join(all, "\n"))
		}
	})
}

// showOutput prints the end of a process's output at once. So without -v, it comes before all that the test says.
func showOutput(t testing.TB, process, text string) {
	fmt.Printf("%s: the last lines of %s:\n    %s\n", t.Name(), process, strings.ReplaceAll(text, "\n", "\n    "))
}

// requireNoViolation fails the test with the first violation of each kind.
func (r *Report) requireNoViolation(t testing.TB) {
	t.Helper()
	var shown []Kind
	for _, v := range r.Violations {
		if !slices.Contains(shown, v.Kind) {
			shown = append(shown, v.Kind)
			Errorf(t, "%s (1 of %d): %s", v.Kind, r.Count(v.Kind), v.Text)
		}
	}
}
