package config

import "pogod/internal/parse"

// Switch is a boolean that may be left to the node.
type Switch uint8

// The values of a Switch.
const (
	Off Switch = iota
	On
	Auto
)

const autoWord = "auto"

// shown returns it as it is written in a file.
func (s Switch) shown() any {
	if s == Auto {
		return autoWord
	}
	return s == On
}

// switched takes what boolean takes, and "auto".
func switched(to *Switch, initial Switch) field {
	const want = `true or false without quotes, or "auto"`

	return newField(to, initial, typeBoolean, `or "auto"`, func(d *decoder, key string, v *value) error {
		if v.kind == kindString && parse.Word(v.text, autoWord) == autoWord {
			*to = Auto
			return nil
		}
		if v.kind != kindBool && !v.expanded {
			return d.wrong(key, v, want)
		}

		on, err := parse.Bool(v.text)
		if err != nil {
			return fault(v.at, "%s must be %s, not %q", key, `true, false or "auto"`, v.text)
		}
		*to = Off
		if on {
			*to = On
		}
		return nil
	}).ifKnown()
}
