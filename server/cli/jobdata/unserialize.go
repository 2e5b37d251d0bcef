package jobdata

import (
	"strconv"
	"strings"
)

const deepest = 64

var cutOff = value{key: "…", kind: literal, text: "cut off"}

// unserialize reads what PHP's serialize() writes. It keeps what comes before a cut or a fault, and marks that place.
func unserialize(serialized string) value {
	r := reader{rest: serialized}
	return r.value(0)
}

type reader struct {
	rest   string
	failed bool
}

func (r *reader) value(depth int) value {
	v := r.head()
	n := 0
	if v.kind == array || v.kind == object {
		n = r.length("{")
	}
	if r.failed || depth > deepest {
		r.failed = true
		return cutOff
	}

	if v.kind == array || v.kind == object {
		v.members = r.members(n, depth+1)
	}
	return v
}

// head reads a value without its members.
func (r *reader) head() value {
	switch r.take(2) {
	case "N;":
		return value{kind: literal, text: "null"}
	case "b:":
		return value{kind: literal, text: strconv.FormatBool(r.until(";") == "1")}
	case "i:", "d:":
		return value{kind: literal, text: r.until(";")}
	case "r:", "R:":
		return value{kind: literal, text: "the same as value " + r.until(";")}
	case "s:":
		return value{kind: text, text: r.counted(`"`, `";`)}
	case "E:":
		return value{kind: literal, text: strings.Replace(r.counted(`"`, `";`), ":", "::", 1)}
	case "C:":
		return value{kind: literal, text: shortName(r.counted(`"`, `":`)) + " " + r.counted("{", "}")}
	case "a:":
		return value{kind: array}
	case "O:":
		return value{kind: object, text: r.counted(`"`, `":`)}
	}
	r.failed = true
	return value{}
}

func (r *reader) members(n, depth int) (members []value) {
	for len(members) < n && !r.failed {
		key := r.head().text
		if r.failed {
			return append(members, cutOff)
		}

		// A private or protected property has its class or a star before its name, between two zero bytes.
		m := r.value(depth)
		m.key = key[strings.LastIndexByte(key, 0)+1:]
		members = append(members, m)
	}
	r.expect("}")
	return members
}

func (r *reader) counted(before, after string) string {
	inside := r.take(r.length(before))
	r.expect(after)
	return inside
}

func (r *reader) length(next string) int {
	n, err := strconv.Atoi(r.until(":"))
	r.failed = r.failed || err != nil
	r.expect(next)
	return n
}

func (r *reader) until(end string) string {
	before := r.take(strings.Index(r.rest, end))
	r.expect(end)
	return before
}

func (r *reader) expect(next string) {
	if r.take(len(next)) != next {
		r.failed = true
	}
}

func (r *reader) take(n int) string {
	if n < 0 || n > len(r.rest) {
		r.failed = true
		return ""
	}
	taken := r.rest[:n]
	r.rest = r.rest[n:]
	return taken
}
