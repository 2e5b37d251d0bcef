package queuejson

// MaxQuoted is the largest payload as a JSON string, in bytes. A message on the link has room for
// that and for the other fields.
const MaxQuoted = 16 << 20

// Deliverable reports whether the payload fits a message to its worker, where JSON may turn
// one byte into six.
func Deliverable(payload []byte) bool {
	return len(payload) <= MaxQuoted/6 || QuotedSize(payload) <= MaxQuoted
}

// QuotedSize is the size of a payload in a JSON string.
func QuotedSize[Text string | []byte](payload Text) int {
	n := len(payload)
	for i := range len(payload) {
		switch c := payload[i]; {
		case c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t' || c == '\b' || c == '\f':
			n++
		case c < ' ':
			n += 5
		case c == 0xe2 && i+2 < len(payload) && payload[i+1] == 0x80 && payload[i+2]&^1 == 0xa8:
			n += 3 // U+2028 and U+2029
		}
	}
	return n
}
