package admin

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pogod/internal/pinned"
	"pogod/server/metrics"
)

// The rules for Prometheus ask for metrics that there are, and each fires on a bad day.
func TestAlertRules(t *testing.T) {
	t.Parallel()
	const dir = "../../examples/monitoring/"
	known := map[string]bool{}
	for _, f := range metrics.Families {
		known[f.Name] = true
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

func TestReferenceOfMetrics(t *testing.T) {
	t.Parallel()
	var b strings.Builder
	b.WriteString("# Metrics\n\n" +
		"`GET /metrics` has these, and the standard `go_` and `process_` metrics. Labels are in braces.\n" +
		"[Operations](../operations.md#what-should-i-monitor) says which to watch.\n\n" +
		"| Metric | Type | Meaning |\n|---|---|---|\n")

	for _, f := range slices.SortedFunc(slices.Values(metrics.Families), byName) {
		name := f.Name
		if len(f.Labels) > 0 {
			name += "{" + strings.Join(f.Labels, ",") + "}"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", name, f.Kind, f.Help)
	}
	pinned.Reference(t, "metrics.md", "`server/subjects`", b.String())
}

func byName(a, b *metrics.Family) int { return strings.Compare(a.Name, b.Name) }
