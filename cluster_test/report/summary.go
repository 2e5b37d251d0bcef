package main

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

const (
	slowestShown  = 30
	logLinesShown = 20
)

// selectable matches the names that .ci/run takes. gotestsum calls a package that fails as a whole TestMain.
var selectable = regexp.MustCompile(`^((Test|Fuzz|Example)\w*|\w+::\w+)$`)

// summary has the failures last, where the reader of a log looks first.
func summary(stages []stage, command string) string {
	var out strings.Builder
	writeSlowest(&out, stages)
	writeSeconds(&out, stages)

	for _, s := range stages {
		if s.verdict == failed {
			writeFailures(&out, s, command)
		}
	}

	count := map[verdict]int{}
	for _, s := range stages {
		for _, t := range s.tests {
			count[t.verdict]++
		}
		if s.verdict == failed && !s.hasFailedTest() {
			count[failed]++
		}
	}
	fmt.Fprintf(&out, "\n%d passed, %d failed, %d skipped\n", count[passed], count[failed], count[skipped])
	return out.String()
}

// writeSlowest counts the cases of a test as one. Go leaves parallel subtests out of their test's own time.
func writeSlowest(out *strings.Builder, stages []stage) {
	own, ofParts := map[string]float64{}, map[string]float64{}
	for _, s := range stages {
		hasInner := map[string]bool{}
		for _, t := range s.tests {
			hasInner[t.suite+t.name+path.Dir(t.part)] = true
		}

		for _, t := range s.tests {
			name := fmt.Sprintf("%-22s %s %s", s.name, t.suite, t.name)
			switch {
			case t.part == "":
				own[name] += t.seconds
			case !hasInner[t.suite+t.name+t.part]:
				ofParts[name] += t.seconds
			}
		}
	}
	for name, seconds := range ofParts {
		own[name] = max(own[name], seconds)
	}
	if len(own) == 0 {
		return
	}

	names := slices.SortedFunc(maps.Keys(own), func(a, b string) int {
		return cmp.Or(cmp.Compare(own[b], own[a]), cmp.Compare(a, b))
	})
	out.WriteString("\n== The slowest tests, in seconds\n")
	for _, name := range names[:min(len(names), slowestShown)] {
		fmt.Fprintf(out, "%6.0f  %s\n", own[name], name)
	}
}

func writeSeconds(out *strings.Builder, stages []stage) {
	out.WriteString("\n== The stages, in seconds and in seconds of processor time\n")
	seconds, processor := 0, 0
	for _, s := range stages {
		fmt.Fprintf(out, "%6d %6d  %-22s %s\n", s.seconds, s.processor, s.name, s.verdict)
		seconds += s.seconds
		processor += s.processor
	}
	fmt.Fprintf(out, "%6d %6d  in all\n", seconds, processor)
}

// writeFailures names each failed test of a stage. If nothing else says what has failed, the end of its log has to.
func writeFailures(out *strings.Builder, s stage, command string) {
	fmt.Fprintf(out, "\n== FAILED: %s, see %s\n", s.name, s.log)
	repeat := command + " " + s.name
	if s.name != "lint" && !strings.HasPrefix(s.name, "test") { // it prepares the others
		repeat = "make " + s.name
	}

	var repeats []string
	for _, t := range s.tests {
		if t.verdict != failed {
			continue
		}
		fmt.Fprintf(out, "  %s %s%s\n", t.suite, t.name, t.part)
		if t.crash != "" {
			fmt.Fprintf(out, "  | %s\n  | Other tests of this package may have failed by that, or not have run.\n", t.crash)
		}
		if selectable.MatchString(t.name) && t.name != "TestMain" {
			repeats = append(repeats, repeat+" "+t.name)
		} else {
			repeats = append(repeats, repeat)
		}
	}
	for _, fault := range s.faults {
		fmt.Fprintf(out, "  %s\n", fault)
		repeats = append(repeats, repeat)
	}
	if len(repeats) == 0 {
		writeEndOfLog(out, s.log)
		repeats = append(repeats, repeat)
	}

	slices.Sort(repeats)
	for _, line := range slices.Compact(repeats) {
		fmt.Fprintf(out, "To repeat it: %s\n", line)
	}
}

func writeEndOfLog(out *strings.Builder, file string) {
	log, err := os.ReadFile(file)
	if err != nil {
		fmt.Fprintf(out, "  %v\n", err)
		return
	}

	lines := strings.Split(strings.TrimSpace(string(log)), "\n")
	for _, line := range lines[max(len(lines)-logLinesShown, 0):] {
		fmt.Fprintf(out, "  | %s\n", line)
	}
}

// listTests has a sorted line for each test and each of its cases, with tabs between the fields.
func listTests(stages []stage) string {
	var lines []string
	for _, s := range stages {
		for _, t := range s.tests {
			line := fmt.Sprintf("%s\t%s\t%s\t%s\t%.2f\n", s.name, t.suite, t.name+t.part, t.verdict, t.seconds)
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}
