package config

import (
	"bytes"
	"cmp"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/pelletier/go-toml/v2"
	"github.com/pelletier/go-toml/v2/unstable"

	"pogod/internal/textfile"
)

// kind is the type of a TOML value, as it is called in messages.
type kind string

const (
	kindString  kind = "a string"
	kindInteger kind = "an integer"
	kindFloat   kind = "a float"
	kindBool    kind = "a boolean"
	kindTime    kind = "a date or time"
	kindArray   kind = "a list"
	kindTable   kind = "a table"
	kindTables  kind = "a list of tables" // [[header]]
)

// value is a TOML value and its place in the document.
type value struct {
	kind    kind
	text    string   // of a scalar; of a string without quotes
	at      span     // of the value, or of the header's key
	entries []*entry // of a table, in the order of the document
	items   []*value // of a list

	expanded bool  // a ${VARIABLE} was in it
	unset    error // names one that the environment lacks, which Options.Unset has let pass
}

// entry is one key of a table. Its value is never nil.
type entry struct {
	key string
	at  span // of the key
	val *value
}

func (v *value) entry(key string) *entry {
	for _, e := range v.entries {
		if e.key == key {
			return e
		}
	}
	return nil
}

// spanOf returns the place of a key's value, or that of the table if it lacks the key.
func (v *value) spanOf(key string) span {
	if e := v.entry(key); e != nil {
		return e.val.at
	}
	return v.at
}

// isTables reports whether v is a list of tables, written as [[name]] or as name = [...].
func (v *value) isTables() bool {
	other := func(item *value) bool { return item.kind != kindTable }
	return v.kind == kindTables || v.kind == kindArray && !slices.ContainsFunc(v.items, other)
}

// each calls f for the items of a list, until one fails.
func (v *value) each(f func(*value) error) error {
	for _, item := range v.items {
		if err := f(item); err != nil {
			return err
		}
	}
	return nil
}

// split returns a table without the entries that match, and these entries.
func (v *value) split(match func(*entry) bool) (rest *value, matched []*entry) {
	rest = &value{kind: kindTable, entries: slices.DeleteFunc(slices.Clone(v.entries), match)}
	return rest, slices.DeleteFunc(slices.Clone(v.entries), func(e *entry) bool { return !match(e) })
}

// parseTOML reads a document into a tree that keeps the place of every key and value, which
// toml.Unmarshal does not. Unmarshal still runs first, because it checks the grammar and refuses
// duplicate definitions.
func parseTOML(doc *document) (*value, error) {
	text, err := textfile.Decode(doc.data)
	if err != nil {
		return nil, fault(span{doc: doc}, "the file %v", err)
	}
	doc.data = text

	var all map[string]any
	if err := toml.Unmarshal(doc.data, &all); err != nil {
		return nil, syntaxError(doc, err)
	}

	root := &value{kind: kindTable}
	table := root
	var p unstable.Parser
	p.Reset(doc.data)
	for p.NextExpression() {
		n := p.Expression()
		var err error
		switch n.Kind {
		case unstable.Table, unstable.ArrayTable:
			table, err = root.header(doc, n, n.Kind == unstable.ArrayTable)
		case unstable.KeyValue:
			err = table.assign(doc, n)
		}
		if err != nil {
			return nil, fault(span{doc: doc}, "%v", err)
		}
	}

	if err := p.Error(); err != nil {
		return nil, fault(span{doc: doc}, "this is not TOML: %v", err)
	}
	return root, nil
}

// syntaxError points at the place of an error of toml.Unmarshal.
func syntaxError(doc *document, err error) error {
	if isCaddyfile(doc) {
		return fault(span{doc: doc}, `this is a Caddyfile, and pogod reads TOML: "pogod init" converts the options of `+
			"Pogo into pogod.toml, and takes --caddyfile if the file lies elsewhere or has another name")
	}

	de, ok := errors.AsType[*toml.DecodeError](err)
	if !ok {
		return fault(span{doc: doc}, "%v", err)
	}

	row, column := de.Position()
	from := 0
	for range row - 1 {
		from += 1 + bytes.IndexByte(doc.data[from:], '\n')
	}
	from += column - 1

	why := strings.TrimPrefix(de.Error(), "toml: ")
	if advice := adviceAt(doc.data, from); advice != "" && !strings.Contains(why, "already") {
		why = advice
	} else if strings.Contains(why, "expected newline") || strings.Contains(why, "at start of value") ||
		strings.Contains(why, "expected keyword") {
		why += ": put text in quotes"
	}
	return fault(span{doc, from, from + 1}, "this is not TOML: %s", why)
}

// firstOpensBlock matches a text whose first line, after comments, opens a block as in a Caddyfile.
var firstOpensBlock = regexp.MustCompile(`\A(\s*#.*\n)*\s*([^=\n\[]*\s)?\{[ \t]*(#.*)?\n\s*[^"\s]`)

func isCaddyfile(doc *document) bool {
	name := strings.ToLower(filepath.Base(doc.name))
	return strings.Contains(name, "caddyfile") && filepath.Ext(name) != ".toml" || firstOpensBlock.Match(doc.data)
}

// mistypes are values that people write without quotes, and what to tell them.
var mistypes = []struct {
	form   *regexp.Regexp
	advice string
}{
	{regexp.MustCompile(`^[-+]?0\d+$`), "a leading zero could mean octal: write the decimal number without it, " +
		"or an octal one as in 0o640"},
	{regexp.MustCompile(`^(\d+(\.\d+)? ?(?i:[a-df-zµ][a-z]*) ?)+$`), "a number with a unit needs quotes"},
	{regexp.MustCompile(`^(?i:true|false|yes|no|on|off)$`), "a boolean is true or false, in small letters, " +
		"and text needs quotes"},
	{regexp.MustCompile(`^[“”„‘’]`), `these quotes are typographic: use " or '`},
}

// adviceAt explains the mistyped value at an offset of a document, or returns "". It never shows
// the value, which may be a secret.
func adviceAt(data []byte, at int) string {
	at = min(at, len(data))
	if bytes.HasPrefix(data[at:], []byte("\u00A0")) { // it comes with text that is copied from a web page
		return "this is a no-break space: write an ordinary one"
	}

	from := bytes.LastIndexAny(data[:at], "=,[\n\"'")
	if from < 0 || !bytes.ContainsAny(data[from:from+1], "=,[") {
		return ""
	}
	value := data[from+1:]
	if end := bytes.IndexAny(value, ",]}#\n"); end >= 0 {
		value = value[:end]
	}

	for _, m := range mistypes {
		if m.form.Match(bytes.TrimSpace(value)) {
			return m.advice
		}
	}
	return ""
}

// errShape is returned when a dotted key passes through a value that is not a table. Unmarshal has
// already refused such a file.
var errShape = errors.New("a key has two meanings")

// child returns the value of a key in a table. If the key is missing, child adds a value of that kind.
func (v *value) child(doc *document, key *unstable.Node, of kind) *value {
	e := v.entry(string(key.Data))
	if e == nil {
		e = &entry{string(key.Data), doc.raw(key), &value{kind: of, at: doc.raw(key)}}
		v.entries = append(v.entries, e)
	}
	return e.val
}

// header finds or makes the table of a [header] or [[header]].
func (v *value) header(doc *document, n *unstable.Node, list bool) (*value, error) {
	t := v
	for it := n.Key(); it.Next(); {
		at, last, want := doc.raw(it.Node()), it.IsLast(), kindTable
		if last && list {
			want = kindTables
		}

		switch child := t.child(doc, it.Node(), want); {
		case last && list && child.kind == kindTables:
			t = &value{kind: kindTable, at: at}
			child.items = append(child.items, t)
		case child.kind == kindTables && len(child.items) > 0:
			t = child.items[len(child.items)-1]
		case child.kind == kindTable:
			t = child
		default:
			return nil, errShape
		}
		if last && !list {
			t.at = at
		}
	}
	return t, nil
}

// assign puts a key = value line into its table.
func (v *value) assign(doc *document, n *unstable.Node) error {
	t, it := v, n.Key()
	for it.Next() && !it.IsLast() { // the tables of a dotted key
		t = t.child(doc, it.Node(), kindTable)
		if t.kind != kindTable {
			return errShape
		}
	}
	key, at := string(it.Node().Data), doc.raw(it.Node())
	if t.entry(key) != nil {
		return errShape
	}

	from := at.to // of the value, which follows the equals sign
	from += 1 + bytes.IndexByte(doc.data[from:], '=')
	from += len(doc.data[from:]) - len(bytes.TrimLeft(doc.data[from:], " \t"))
	val, err := plain(doc, n.Value(), span{doc, from, doc.raw(n).to})
	if err != nil {
		return err
	}

	t.entries = append(t.entries, &entry{key, at, val})
	return nil
}

// kinds maps the parser's kinds to ours. All others are dates and times.
var kinds = map[unstable.Kind]kind{
	unstable.String: kindString, unstable.Integer: kindInteger, unstable.Float: kindFloat, unstable.Bool: kindBool,
	unstable.Array: kindArray, unstable.InlineTable: kindTable,
}

// plain copies a node out of the parser; at is its place.
func plain(doc *document, n *unstable.Node, at span) (*value, error) {
	v := &value{kind: cmp.Or(kinds[n.Kind], kindTime), at: at, text: string(n.Data)}

	switch v.kind {
	case kindArray:
		for it := n.Children(); it.Next(); {
			c := it.Node()
			place := at // a list or table in a list has no place of its own
			if c.Raw.Length > 1 || c.Kind == unstable.Integer {
				place = doc.raw(c)
			}

			item, err := plain(doc, c, place)
			if err != nil {
				return nil, err
			}
			v.items = append(v.items, item)
		}

	case kindTable:
		for it := n.Children(); it.Next(); {
			if err := v.assign(doc, it.Node()); err != nil {
				return nil, err
			}
		}
	}
	return v, nil
}

func (d *document) raw(n *unstable.Node) span {
	return span{d, int(n.Raw.Offset), int(n.Raw.Offset + n.Raw.Length)}
}
