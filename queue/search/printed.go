package search

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// A list of jobs prints a payload as "order: 1234, user: User 7", which is in no payload. People search for what they
// see, so this file prints payloads in the same way. The dashboard does it in payload.js.

// printed finds members of a payload, at any depth, by the way in which a list prints them.
type printed struct {
	terms  []term // all must be found
	narrow bool   // as in Query
}

// term is one "key: value". Both are folded.
type term struct {
	key, value string
	thing      string   // the key, as thingOf writes it
	digits     []byte   // of the value, as digitsOf finds them
	hints      [][]byte // words that the payload must contain, which saves most from being parsed
	search     *printed // that it is a part of
}

var (
	termForm = regexp.MustCompile(`^([^:,{}\[\]"]{1,128}):\s*(\S.*)$`)
	wordForm = regexp.MustCompile(`[a-z0-9]+`)

	// unfinished is the end of a text that is cut before a value.
	unfinished = regexp.MustCompile(`(, [^:,]+:)?[, ]*$`)
)

// newPrinted returns nil if the text does not have that form.
func newPrinted(text string) *printed {
	text = fold(text)
	if at := strings.IndexAny(text, "…•"); at >= 0 { // a list has left the rest out, or hidden it
		text = unfinished.ReplaceAllString(text[:at], "")
	}

	p := &printed{}
	for _, part := range splitTerms(text) {
		form := termForm.FindStringSubmatch(strings.TrimSpace(part))
		if form == nil {
			return nil
		}
		key, value := form[1], form[2]
		p.terms = append(p.terms, term{key, value, thingOf(key), digitsOf(value), hintsOf(key + " " + value), p})
	}
	return p
}

// splitTerms cuts a text at each comma outside of brackets that is followed by a term.
func splitTerms(text string) (parts []string) {
	depth, from := 0, 0
	for i := range len(text) {
		switch text[i] {
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		case ',':
			if depth == 0 && termForm.MatchString(text[i+1:]) {
				parts = append(parts, text[from:i])
				from = i + 1
			}
		}
	}
	return append(parts, text[from:])
}

// hintsOf returns words of a term that every form of a payload writes as they are printed: the last one, and those
// before an @, because most addresses end alike.
func hintsOf(text string) (hints [][]byte) {
	for part := range strings.SplitSeq(text, "@") {
		for _, word := range slices.Backward(wordForm.FindAllString(part, -1)) {
			if word != "true" && word != "false" && word != "null" {
				hints = append(hints, []byte(word))
				break
			}
		}
	}
	return hints
}

// lacksHint reports whether a folded payload cannot have the term.
func (t *term) lacksHint(folded []byte) bool {
	return slices.ContainsFunc(t.hints, func(hint []byte) bool { return !bytes.Contains(folded, hint) })
}

// in reports whether each term is a tag or in the payload. lower returns a payload in lower case.
func (p *printed) in(tags []string, payload []byte, lower func([]byte) []byte) bool {
	var untagged []*term
	for i := range p.terms {
		t := &p.terms[i]
		if !p.narrow && slices.ContainsFunc(tags, t.isTag) {
			continue
		}
		if !bytes.Contains(payload, t.digits) {
			return false
		}
		untagged = append(untagged, t)
	}
	if len(untagged) == 0 {
		return true
	}

	folded := lower(payload)
	if slices.ContainsFunc(untagged, func(t *term) bool { return t.lacksHint(folded) }) {
		return false
	}

	whole := p.opened(&datum{text: string(payload), isString: true})
	return !slices.ContainsFunc(untagged, func(t *term) bool { return !t.within(whole, 0) })
}

// within reports whether a datum has the member, or one of its members has.
func (t *term) within(d *datum, depth int) bool {
	if depth > deepest {
		return false
	}
	return slices.ContainsFunc(t.search.opened(d).members, func(m member) bool { return t.inMember(m, depth) })
}

func (t *term) inMember(m member, depth int) bool {
	hasKey := fold(m.key) == t.key
	return hasKey && t.describes(m.datum, depth) || !t.search.narrow && t.isReference(m) || t.within(m.datum, depth+1)
}

// describes reports whether the term's value is how a datum begins in print, or is its id or one of its elements.
func (t *term) describes(d *datum, depth int) bool {
	d = t.search.opened(d)
	out := printer{search: t.search, room: len(t.value) + utf8Slack}
	out.datum(d)
	rest, begins := bytes.CutPrefix(appendFolded(nil, out.text), []byte(t.value))
	if begins && !continuesNumber([]byte(t.value), rest) {
		return true
	}

	if depth > deepest {
		return false
	}
	if _, id := d.model(); id != nil {
		return t.describes(id, depth+1)
	}
	return slices.ContainsFunc(d.members, func(m member) bool {
		return (d.isList || !t.search.narrow && d.hasHeaderTextIn(m)) && t.describes(m.datum, depth+1)
	})
}

// hasHeaderTextIn reports whether a member is what a list prints for a header of one of Symfony's mails.
func (d *datum) hasHeaderTextIn(m member) bool {
	return strings.HasPrefix(d.text, `Symfony\Component\Mime\`) &&
		(m.key == "value" || m.key == "address" || m.key == "addresses")
}

// utf8Slack is printed beyond the length of a value: for what follows it, and for letters that fold to shorter ones.
const utf8Slack = 64

// continuesNumber reports whether text ends in a number that goes on in rest. Order 1234 is not order 12345.
func continuesNumber(text, rest []byte) bool {
	return len(text) > 0 && len(rest) > 0 && isDigit(text[len(text)-1]) && isDigit(rest[0])
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// printer prints the beginning of a datum.
type printer struct {
	search *printed
	text   []byte
	room   int
}

func (p *printer) write(text string) {
	p.text = append(p.text, text[:min(len(text), p.room-len(p.text))]...)
}

func (p *printer) datum(d *datum) {
	d = p.search.opened(d)
	model, id := d.model()
	switch {
	case id != nil:
		p.write(withoutNamespace(model) + " ")
		p.datum(id)
	case d.isList:
		p.members("[", d.members, "]")
	case !d.isObject:
		p.write(d.text)
	case d.text != "":
		p.write(withoutNamespace(d.text))
	default:
		p.members("{", d.members, "}")
	}
}

func (p *printer) members(opening string, members []member, closing string) {
	p.write(opening)
	for i, m := range members {
		if len(p.text) == p.room {
			return
		}
		if i > 0 {
			p.write(", ")
		}
		if strings.Trim(m.key, "0123456789") != "" {
			p.write(m.key + ": ")
		}
		p.datum(m.datum)
	}
	p.write(closing)
}
