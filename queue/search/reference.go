package search

import (
	"slices"
	"strings"
)

// The jobs of one order refer to it in many ways, and "order: 4711" finds them all. A search can select jobs to
// delete, so a reference must have the whole name and the whole id.

// idEndings turn the name of a thing into the key of its id. A plain "id" is missing, because of "paid" and "valid".
var idEndings = []string{"_id", "-id", "Id", "ID", "_ids", "-ids", "Ids", "IDs"}

var wordSeparators = strings.NewReplacer("_", "", "-", "", " ", "")

// thingOf returns the same for order_item, orderItem and OrderItem.
func thingOf(name string) string { return wordSeparators.Replace(fold(name)) }

func withoutNamespace(class string) string { return class[strings.LastIndexByte(class, '\\')+1:] }

// names reports whether the term's key stands for a key or a class. It may leave out the namespace.
func (t *term) names(name string) bool {
	return name != "" && (thingOf(withoutNamespace(name)) == t.thing || fold(name) == t.key)
}

// isTag reports whether a tag is a reference, such as order:4711 or App\Models\Order:4711.
func (t *term) isTag(tag string) bool {
	name, id, _ := strings.Cut(tag, ":")
	return fold(strings.TrimSpace(id)) == t.value && t.names(name)
}

// isReference reports whether a member has the id, and says by its key or its class whose id that is.
func (t *term) isReference(m member) bool {
	if t.namesID(m.key) {
		isWrapped := m.isObject && len(m.members) == 1 // as by a class OrderId
		return t.identifies(m.datum, 0) || isWrapped && t.identifies(m.members[0].datum, 0)
	}
	return (t.names(m.key) || t.names(m.class())) && t.identifies(m.datum, 0)
}

// namesID reports whether a key is one such as order_id.
func (t *term) namesID(key string) bool {
	return slices.ContainsFunc(idEndings, func(ending string) bool {
		name, found := strings.CutSuffix(key, ending)
		return found && t.names(name)
	})
}

// identifies reports whether the term's value is all of a datum, of its id, or of one of its elements.
func (t *term) identifies(d *datum, depth int) bool {
	d = t.search.opened(d)
	if !d.isList && !d.isObject {
		return fold(d.text) == t.value
	}
	return depth <= deepest && slices.ContainsFunc(d.members, func(m member) bool {
		return d.mayHaveIDIn(m) && t.identifies(m.datum, depth+1)
	})
}

func (d *datum) mayHaveIDIn(m member) bool { return d.isList || strings.EqualFold(m.key, "id") }

// class returns that of an object, or of the model that it stands for. It is "" for anything else.
func (d *datum) class() string {
	if class, id := d.model(); id != nil {
		return class
	}
	if d.isObject {
		return d.text
	}
	return ""
}
