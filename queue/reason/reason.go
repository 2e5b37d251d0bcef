// Package reason has the one rule that groups failed jobs. Two reasons are alike if their first lines differ only in
// values: numbers, ids, addresses, times, quoted texts and SQL. A status or an error code is no value.
//
// People delete whole groups. So where a number may be a status, the rule keeps two reasons apart.
package reason

import (
	"hash/fnv"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"pogod/internal/cut"
)

// MaxLine is how much of a reason's first line is shown, and how much of it is compared beside its values, in bytes.
const MaxLine = 512

// Varies stands in a label for a value that differs among the reasons.
const Varies = "‹…›"

// Line returns the beginning of WholeLine.
func Line(reason string) string { return cut.First(WholeLine(reason), MaxLine) }

// WholeLine returns a reason's first line, followed by the beginning of a JSON body that it announces.
func WholeLine(reason string) string {
	line, body := firstLine(reason)
	if body != "" {
		line += " " + strings.Join(strings.Fields(body), " ")
	}
	return line
}

// firstLine also returns the beginning of a JSON body that the line announces, as Guzzle's and Laravel's do.
func firstLine(reason string) (line, body string) {
	line, rest, _ := strings.Cut(reason, "\n")
	line = strings.TrimSuffix(line, "\r")
	if strings.HasSuffix(line, ":") && strings.HasPrefix(rest, "{") {
		body, _, _ = strings.Cut(cut.First(rest, MaxLine), "\nStack trace:")
	}
	return line, body
}

// codeInBody finds a member that is an error's code. The rest of a body is taken for values.
var codeInBody = regexp.MustCompile(`(?i)"(?:error|(?:error_?|decline_)?code)": *(?:"([\w.-]{1,60})"|(\d{1,10})\b)`)

// Key is the same for reasons that are alike.
func Key(reason string) string { return ShapeOf(reason).Key() }

// IsKey reports whether a text has the form of a key.
func IsKey(text string) bool {
	n, err := strconv.ParseUint(text, 36, 64)
	return err == nil && n >= leastKey && strconv.FormatUint(n, 36) == text
}

// leastKey gives each key 12 characters or more, so that a word such as "timeout" is not taken for one.
const leastKey = 131_621_703_842_267_136 // 36 to the power of 11

// Shape is what some reasons that are alike have in common.
type Shape struct {
	words  string  // the line, with a zero byte in place of each value
	values []value // in the order of the line
}

// value is one value of a Shape.
type value struct {
	at   int    // its place in the words
	text string // "": it varies, or is too long to keep
}

// ShapeOf returns the shape of one reason. It refers to the reason's memory: see Clone.
func ShapeOf(reason string) Shape {
	line, body := firstLine(reason)
	s := split(line)
	if body == "" {
		return s
	}

	for _, code := range codeInBody.FindAllStringSubmatch(body, -1) {
		s.words += " " + code[1] + code[2]
	}
	return s
}

// Key names the group of the reasons.
func (s Shape) Key() string {
	h := fnv.New64a()
	_, _ = h.Write([]byte(s.words)) // never fails

	n := h.Sum64()
	if n < leastKey {
		n += leastKey
	}
	return strconv.FormatUint(n, 36)
}

// Clone returns a shape that shares no values with s, and does not keep a whole reason in memory.
func (s Shape) Clone() Shape {
	s.values = slices.Clone(s.values)
	for i := range s.values {
		s.values[i].text = strings.Clone(s.values[i].text)
	}
	return s
}

// Add makes s stand also for the reasons of another shape with the same key.
func (s *Shape) Add(other Shape) {
	for i := range s.values {
		if i >= len(other.values) || s.values[i] != other.values[i] {
			s.values[i].text = ""
		}
	}
}

// Label returns the line that the reasons share. It has Varies for each value that they do not share.
func (s Shape) Label() string {
	var b strings.Builder
	from := 0
	for _, v := range s.values {
		b.WriteString(s.words[from:v.at])
		if v.text == "" {
			b.WriteString(Varies)
		}
		b.WriteString(v.text)
		from = v.at + 1
	}

	b.WriteString(s.words[from:])
	return strings.ToValidUTF8(b.String(), "\uFFFD")
}

// Pattern is the label with Varies for every value. It depends on nothing but the group.
func (s Shape) Pattern() string {
	s = s.Clone()
	s.Add(Shape{})
	return s.Label()
}
