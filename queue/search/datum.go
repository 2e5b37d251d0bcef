package search

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
)

// datum is a payload in JSON or in PHP's serialized form, or a part of one, as a tree of texts.
type datum struct {
	text    string // of an object: its class, if it has one
	members []member

	isString         bool // and not yet opened
	isList, isObject bool
}

type member struct {
	key string
	*datum
}

// deepest limits how far a payload is read.
const deepest = 32

// opened reads a string that holds one of the two forms, as Laravel's command does, and returns d. It keeps what comes
// before a fault, because a completed job may have only the beginning of its payload.
func (d *datum) opened() *datum {
	if !d.isString {
		return d
	}
	d.isString = false

	var inside *datum
	if text := strings.TrimSpace(d.text); strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[") {
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.UseNumber()
		inside, _ = readJSON(decoder, 0)
	} else {
		inside = (&serialized{rest: text}).datum(0)
	}

	if inside != nil && len(inside.members) > 0 {
		*d = *inside
	}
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
func readJSON(from *json.Decoder, depth int) (d *datum, whole bool) {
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
		return d, d.readJSONMembers(from, depth)
	}
	return &datum{text: fmt.Sprint(token)}, true
}

func (d *datum) readJSONMembers(from *json.Decoder, depth int) (whole bool) {
	for from.More() {
		var key string
		if d.isObject {
			token, err := from.Token()
			if err != nil {
				return false
			}
			key, _ = token.(string) // the decoder allows nothing else here
		}

		value, whole := readJSON(from, depth+1)
		if value != nil {
			d.members = append(d.members, member{key, value})
		}
		if !whole {
			return false
		}
	}

	_, err := from.Token()
	return err == nil
}

// serialized reads what PHP's serialize() writes. After a fault, nothing is left to read.
type serialized struct{ rest string }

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
		return s.array(depth)
	case "O:":
		return &datum{text: s.counted(`"`, `":`), isObject: true, members: s.members(depth)}
	case "C:":
		class := s.counted(`"`, `":`)
		data := &datum{text: s.counted("{", "}"), isString: true}
		return &datum{text: class, isObject: true, members: []member{{"data", data}}}
	}
	s.rest = ""
	return nil
}

func (s *serialized) array(depth int) *datum {
	d := &datum{members: s.members(depth)}
	for i, m := range d.members {
		d.isObject = d.isObject || m.key != strconv.Itoa(i)
	}
	d.isList = !d.isObject
	return d
}

func (s *serialized) members(depth int) (all []member) {
	n := s.length()
	s.expect("{")
	for range n {
		key, value := s.datum(depth+1), s.datum(depth+1)
		if key == nil || value == nil {
			return all
		}

		// A private or protected property has its class or a star before its name, between two zero bytes.
		all = append(all, member{key.text[strings.LastIndexByte(key.text, 0)+1:], value})
	}
	s.expect("}")
	return all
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
