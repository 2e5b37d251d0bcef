package jsontext

// These types borrow from the input of json.Unmarshal, which must not change afterwards. They are not for a
// json.Decoder, which uses its buffer again.

// Raw is a json.RawMessage that is not copied.
type Raw []byte

// UnmarshalJSON implements json.Unmarshaler.
func (r *Raw) UnmarshalJSON(value []byte) error {
	*r = value
	return nil
}

// Bytes is the content of a string. It is copied only if it has escapes.
type Bytes []byte

// UnmarshalText implements encoding.TextUnmarshaler.
func (b *Bytes) UnmarshalText(text []byte) error {
	*b = text
	return nil
}
