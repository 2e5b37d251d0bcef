package search

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

// datum is a payload in JSON or in PHP's serialized form, or a part of one, as a tree of texts.
type datum struct {
	text    string   // of an object: its class, if it has one
	members []member // those that a sieve has kept
	values  int      // in those members, at any depth

	isString         bool // and not yet opened
	isList, isObject bool
}

type member struct {
	key string
	*datum
}

// deepest limits how far a payload is read.
const deepest = 32

// opened reads a string that holds one of the two forms, as Laravel's command does. It keeps what comes
// before a fault, because a completed job may have only the beginning of its payload.
func (p *printed) opened(d *datum) *datum {
	if !d.isString {
		return d
	}

	var inside *datum
	if text := strings.TrimSpace(d.text); strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[") {
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.UseNumber()
		inside, _ = p.readJSON(decoder, 0)
	} else {
		inside = (&serialized{rest: text, search: p}).datum(0)
	}

	if inside != nil && len(inside.members) > 0 {
		return inside
	}
	d.isString = false
	return d
}

// model returns the class and the id of one of Laravel's models. id is nil for anything else.
func (d *datum) model() (class string, id *datum) {
	if !d.isObject || !strings.HasSuffix(d.text, `\ModelIdentifier`) {
		return "", nil
	}
	for _, m := range d.members {
		switch m.key {
		case "class":
			class = m.text
		case "id":
			id = m.datum
		}
	}
	return class, id
}

// readJSON reads one value. If it is not whole, d is the part that was read, or nil.
func (p *printed) readJSON(from *json.Decoder, depth int) (d *datum, whole bool) {
	token, err := from.Token()
	if err != nil || depth > deepest {
		return nil, false
	}

	switch token := token.(type) {
	case nil:
		return &datum{text: "null"}, true
	case string:
		return &datum{text: token, isString: true}, true
	case json.Delim:
		d = &datum{isList: token == '[', isObject: token == '{'}
		return d, p.readJSONMembers(d, from, depth)
	}
	return &datum{text: fmt.Sprint(token)}, true
}

func (p *printed) readJSONMembers(d *datum, from *json.Decoder, depth int) (whole bool) {
	members := sieve{into: d, search: p}
	for from.More() {
		var key string
		if d.isObject {
			token, err := from.Token()
			if err != nil {
				return false
			}
			key, _ = token.(string) // the decoder allows nothing else here
		}

		value, whole := p.readJSON(from, depth+1)
		if value != nil {
			members.add(member{key, value})
		}
		if !whole {
			return false
		}
	}

	_, err := from.Token()
	return err == nil
}

// serialized reads what PHP's serialize() writes. After a fault, nothing is left to read.
type serialized struct {
	rest   string
	search *printed
}

// datum reads one value. It returns nil if there is none.
func (s *serialized) datum(depth int) *datum {
	if len(s.rest) < 2 || depth > deepest {
		s.rest = ""
		return nil
	}

	switch s.take(2) {
	case "N;":
		return &datum{text: "null"}
	case "b:":
		return &datum{text: strconv.FormatBool(s.until(";") == "1")}
	case "i:", "d:":
		return &datum{text: s.until(";")}
	case "r:", "R:":
		return &datum{text: "the same as value " + s.until(";")}
	case "s:":
		return &datum{text: s.counted(`"`, `";`), isString: true}
	case "E:":
		return &datum{text: strings.Replace(s.counted(`"`, `";`), ":", "::", 1)}
	case "a:":
		return s.fill(&datum{isList: true}, depth)
	case "O:":
		return s.fill(&datum{text: s.counted(`"`, `":`), isObject: true}, depth)
	case "C:":
		class := s.counted(`"`, `":`)
		data := &datum{text: s.counted("{", "}"), isString: true}
		return &datum{text: class, isObject: true, members: []member{{"data", data}}}
	}
	s.rest = ""
	return nil
}

// fill reads the members of d, and returns d. A list becomes an object unless its keys count from 0.
func (s *serialized) fill(d *datum, depth int) *datum {
	members := sieve{into: d, search: s.search}
	n := s.length()
	s.expect("{")
	for i := range n {
		key, value := s.datum(depth+1), s.datum(depth+1)
		if key == nil || value == nil {
			return d
		}

		// A private or protected property has its class or a star before its name, between two zero bytes.
		name := key.text[strings.LastIndexByte(key.text, 0)+1:]
		d.isList = d.isList && name == strconv.Itoa(i)
		d.isObject = !d.isList
		members.add(member{name, value})
	}
	s.expect("}")
	return d
}

func (s *serialized) counted(opening, closing string) string {
	n := s.length()
	s.expect(opening)
	text := s.take(n)
	s.expect(closing)
	return text
}

func (s *serialized) length() int {
	n, err := strconv.ParseUint(s.until(":"), 10, 31)
	if err != nil {
		s.rest = ""
		return 0
	}
	return int(n)
}

func (s *serialized) until(end string) string {
	text, rest, found := strings.Cut(s.rest, end)
	s.rest = rest
	if !found {
		return "" // the beginning of a number would be another number
	}
	return text
}

func (s *serialized) expect(text string) {
	if s.take(len(text)) != text {
		s.rest = ""
	}
}

func (s *serialized) take(n int) string {
	text := s.rest[:min(n, len(s.rest))]
	s.rest = s.rest[len(text):]
	return text
}
