package admin

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// upTo98Columns matches as many words as fit into a line of a Markdown list.
var upTo98Columns = regexp.MustCompile(`.{1,98}( |$)`)

// docs/operations.md lists every metric, between two marks.
func TestMetricsAreDocumented(t *testing.T) {
	t.Parallel()
	const file, begin, end = "../../docs/operations.md", "<!-- metrics: " +
		"written by the tests of server/admin -->\n", "<!-- end of metrics -->\n"
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, rest, ok := strings.Cut(string(data), begin)
	got, tail, closed := strings.Cut(rest, end)
	if !ok || !closed {
		t.Fatalf("%s has no place for the metrics", file)
	}
	var b strings.Builder
	b.WriteByte('\n')
	for _, f := range families {
		name := f.name
		if len(f.labels) > 0 {
			name += "{" + strings.Join(f.labels, ",") + "}"
		}
		lines := upTo98Columns.FindAllString(fmt.Sprintf("`%s`: %s", name, f.help), -1)
		b.WriteString(strings.ReplaceAll("- "+strings.Join(lines, "\n  "), " \n", "\n") + "\n")
	}
	b.WriteByte('\n')
	want := b.String()
	if os.Getenv("UPDATE_GOLDEN") != "" {
		if err := os.WriteFile(file, []byte(head+begin+want+end+tail), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if got != want {
		t.Errorf("the metrics in %s lag behind: UPDATE_GOLDEN=1 writes them", file)
	}
}

// The rules for Prometheus ask for metrics that there are, and each fires on a bad day.
func TestAlertRules(t *testing.T) {
	t.Parallel()
	const dir = "../../examples/monitoring/"
	known := map[string]bool{}
	for _, f := range families {
		known[f.name] = true
	}
	rules, err := os.ReadFile(dir + "pogod.rules.yml")
	if err != nil {
		t.Fatal(err)
	}
	day, err := os.ReadFile(dir + "pogod.test.yml")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range regexp.MustCompile(`\bpogod_\w+`).FindAllString(string(rules)+string(day), -1) {
		if !known[name] {
			t.Errorf("there is no metric %s", name)
		}
	}
	for _, rule := range regexp.MustCompile(`alert: (\w+)`).FindAllStringSubmatch(string(rules), -1) {
		if !strings.Contains(string(day), `alertname="`+rule[1]+`"`) {
			t.Errorf("nobody looks whether %s fires", rule[1])
		}
	}
	promtool, err := exec.LookPath("promtool")
	if err != nil {
		t.Skip("promtool fires them: it is in Debian's package prometheus")
	}
	if out, err := exec.Command(promtool, "test", "rules", dir+"pogod.test.yml").CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
