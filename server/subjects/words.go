package subjects

import (
	"fmt"
	"strings"
	"time"

	"pogod/internal/lists"
)

// Quoted marks a name in a text.
func Quoted(name string) string { return "“" + name + "”" }

// Counted writes a number of things whose plural ends with s.
func Counted(n uint64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// Listed writes the first few of some names, and how many others there are.
func Listed(names []string) string {
	const most = 3
	list := strings.Join(lists.Map(names[:min(len(names), most)], Quoted), ", ")
	if len(names) > most {
		list += " and " + Counted(uint64(len(names)-most), "other")
	}
	return list
}

// Lasting writes a duration for people, such as "45s", "12m" or "3h5m".
func Lasting(d time.Duration) string {
	if d < 2*time.Minute {
		return fmt.Sprintf("%.0fs", max(d, 0).Seconds())
	}
	return strings.Replace(strings.TrimSuffix(d.Round(time.Minute).String(), "0s"), "h0m", "h", 1)
}
