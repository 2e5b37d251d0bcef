package view

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/terminal"
)

// Age writes how long ago something was, in two units at most; "-" for never.
func Age(now time.Time, at *time.Time) string {
	if at == nil || at.IsZero() {
		return "-"
	}
	return Span(now.Sub(*at))
}

// Span writes a length of time, in two units at most.
func Span(d time.Duration) string {
	s := max(0, int64(d/time.Second)) // another machine's clock may be ahead
	two := func(n int64, unit string, rest int64, less string) string {
		if rest == 0 {
			return fmt.Sprintf("%d%s", n, unit)
		}
		return fmt.Sprintf("%d%s%d%s", n, unit, rest, less)
	}

	switch {
	case s < 60:
		return fmt.Sprintf("%ds", s)
	case s < 3600:
		return two(s/60, "m", s%60, "s")
	case s < 86400:
		return two(s/3600, "h", s%3600/60, "m")
	}
	return two(s/86400, "d", s%86400/3600, "h")
}

// Dash returns s, or "-" if it is empty.
func Dash(s string) string { return cmp.Or(s, "-") }

// Counted returns a number with its noun, such as "3 jobs".
func Counted[N int | uint64](n N, what string) string {
	if n != 1 {
		what += "s"
	}
	return fmt.Sprintf("%d %s", n, what)
}

// LastLine returns the last line that is not blank.
func LastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// OriginOf describes where a job came from, as in "page POST /orders". It returns "" if that is not known.
func OriginOf(o *command.OriginStatus) string {
	switch {
	case o == nil:
		return ""
	case o.ID == "":
		return strings.TrimSpace(o.Kind + " " + o.Name)
	case o.Name == "":
		return fmt.Sprintf("job %s of queue %s", o.ID, o.Queue)
	}
	return fmt.Sprintf("job %s of queue %s (%s)", o.ID, o.Queue, o.Name)
}

// AsFlag returns a flag quoted for a shell, with a leading space. It returns "" for an empty value.
func AsFlag(name, value string) string {
	if value == "" {
		return ""
	}
	return " --" + name + " " + terminal.ShellWord(value)
}

// Since ends the text of a problem with its age, if that is known.
func Since(now, at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return " (for " + Age(now, &at) + ")"
}
