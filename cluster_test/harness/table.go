package harness

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// rows are the report's table: names and values. An indented name is part of the one above.
func (r *Report) rows() (rows [][2]string) {
	row := func(name string, values ...any) {
		rows = append(rows, [2]string{name, strings.TrimSpace(fmt.Sprintln(values...))})
	}
	parts := func(of map[string]int) {
		for _, name := range slices.Sorted(maps.Keys(of)) {
			row("  "+name, of[name])
		}
	}
	if len(r.faults) == 0 {
		row("rounds", r.rounds)
		row("  cut with pushes in flight", r.inFlight)
		if n := len(r.calls); n > 0 {
			calls := slices.Sorted(slices.Values(r.calls))
			row("  calls outstanding at the cut",
				fmt.Sprintf("least %d, median %d, most %d", calls[0], calls[n/2], calls[n-1]))
		}
		row("more cuts, while it started", r.atStart)
		row("snapshots seen", r.snapshots)
	} else {
		n := 0
		for _, k := range r.faults {
			n += k
		}
		row("faults", n)
		parts(r.faults)
		if len(r.Losses) > 0 {
			row("calls between nodes that were cut off")
			parts(r.Losses)
		}
		row("pushes under way at the kills", r.atKills)
		row("elections", r.Elections)
		row("longest time without an accepted push", r.gap.Round(time.Millisecond))
		row("  while two nodes could talk", r.quorate.Round(time.Millisecond))
		row("  beside", strings.Join(r.beside, ", "))
	}
	row("pushes attempted", r.pushes)
	row("  accepted", r.accepted)
	row("  refused", r.refused)
	row("  not sent", r.notSent)
	row("  withdrawn", r.Withdrawn)
	row("  outcome unknown", fmt.Sprintf("%d, of these answered 5: %d, found: %d",
		r.Unknown, r.Answered5, r.unknownFound))
	row("deliveries", r.deliveries)
	row("repeats, justified", r.justified())
	parts(r.Repeats)
	row("jobs acked", fmt.Sprintf("%d, and %d by a call of unknown outcome", r.acked, r.AckedMaybe))
	row("jobs failed", r.failed)
	rows = append(rows, r.fastRows()...)
	if len(r.remote) > 0 {
		row("deliveries to remote workers")
		parts(r.remote)
	}
	for _, k := range kinds {
		row(string(k), r.Count(k))
	}
	if r.Shared.Entries > 0 {
		row("entries that were the same on all nodes", r.Shared.Entries)
		row("states that were, while they ran", r.Shared.States)
		row("entries of deposed leaders that were replaced", r.Shared.Leftovers)
	}
	if r.hash != "" {
		row("state of all nodes", r.hash)
	}
	return rows
}

// Markdown is the table, for docs/tested.md.
func (r *Report) Markdown() string {
	var b strings.Builder
	b.WriteString("| what | count |\n|---|---|\n")
	for _, row := range r.rows() {
		name, part := strings.CutPrefix(row[0], "  ")
		if part {
			name = "… " + name
		}
		fmt.Fprintf(&b, "| %s | %s |\n", name, row[1])
	}
	return b.String()
}

// String is the table of the report, and the first violations of each kind.
func (r *Report) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range r.rows() {
		fmt.Fprintf(w, "  %s\t%s\n", row[0], row[1])
	}
	_ = w.Flush() // to memory
	const show = 5
	for _, k := range kinds {
		n := 0
		for _, v := range r.Violations {
			if v.Kind != k {
				continue
			}
			if n++; n > show {
				fmt.Fprintf(&b, "  %s: ... and %d more\n", k, r.Count(k)-show)
				break
			}
			fmt.Fprintf(&b, "  %s: %s\n", k, v.Text)
		}
	}
	return b.String()
}

// Shared says how many entries, and states behind one, all nodes have had, and the same; and
// how many entries of deposed leaders were replaced by others.
type Shared struct{ Entries, States, Leftovers int }
