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
		switch more := growth[payload[i]]; {
		case more == 0:
		case payload[i] != separatorStart, i+2 < len(payload) && payload[i+1] == 0x80 && payload[i+2]&^1 == 0xa8:
			n += int(more)
		}
	}
	return n
}

// separatorStart is the first byte of U+2028 and U+2029, and of other characters, which do not grow.
const separatorStart = 0xe2

// growth says for each byte how many more it takes in JSON.
var growth = func() (of [256]uint8) {
	for c := range ' ' {
		of[c] = 5
	}
	for _, c := range "\"\\\n\r\t\b\f" {
		of[c] = 1
	}
	of[separatorStart] = 3
	return of
}()
