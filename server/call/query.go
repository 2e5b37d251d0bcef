package call

import (
	"fmt"
	"net/url"

	"pogod/internal/parse"
)

// Each reader leaves its target as it is if the parameter is absent.

// Query returns the first value of a parameter, or "".
func (c *Call) Query(name string) string { return string(c.HTTP.QueryArgs().Peek(name)) }

// Parameters returns the query of a call.
func (c *Call) Parameters() url.Values {
	all := url.Values{}
	for name, value := range c.HTTP.QueryArgs().All() {
		all.Add(string(name), string(value))
	}
	return all
}

// ReadOnce reads a parameter that may appear only once. allowed describes its values for the error.
func ReadOnce[T any](c *Call, name, allowed string, to *T, read func(string) (T, bool)) error {
	values := c.HTTP.QueryArgs().PeekMulti(name)
	if len(values) == 0 {
		return nil
	}

	value, ok := read(string(values[0]))
	if !ok || len(values) > 1 {
		return BadArgument(fmt.Errorf("%s must be %s, and be given only once", name, allowed))
	}
	*to = value
	return nil
}

// ReadBool reads a parameter that is on or off.
func (c *Call) ReadBool(name string, to *bool) error {
	read := func(text string) (value, ok bool) {
		value, err := parse.Bool(text)
		return value, err == nil
	}
	if err := ReadOnce(c, name, "1 or 0 (or true or false)", to, read); err != nil {
		return BadRequest("%v: as in ?%s=1", err, name)
	}
	return nil
}

// ReadText reads a parameter of the query that may be any text.
func (c *Call) ReadText(name string, to *string) error {
	return ReadOnce(c, name, "percent-encoded text", to, func(text string) (string, bool) { return text, true })
}
