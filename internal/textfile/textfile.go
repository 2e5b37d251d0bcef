// Package textfile reads the files that people write, so that each means the same however an editor or a
// shell has saved it: with any line ends, a byte order mark, blank lines at its end, or as UTF-16.
package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Mark is the byte order mark in UTF-8.
const Mark = "\uFEFF"

// ErrEncoding is returned for text in an encoding that Decode does not read. It continues a sentence
// about the file.
var ErrEncoding = errors.New("looks like UTF-32, or like UTF-16 that is damaged or has no byte order mark: " +
	"save it as UTF-8")

// Read returns what Decode makes of a file of at most limit bytes. Its errors name the file.
func Read(path string, limit int) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read

	data, err := io.ReadAll(io.LimitReader(f, int64(limit)+1))
	switch {
	case err != nil:
		return nil, err
	case len(data) > limit:
		return nil, fmt.Errorf("%s is larger than %d KiB: name another file", path, limit>>10)
	}

	if data, err = Decode(data); err != nil {
		return nil, fmt.Errorf("%s %w", path, err)
	}
	return data, nil
}

// Decode returns text as UTF-8 without a byte order mark, with \n as its line end, and without blank
// lines at its end. Bytes that are not text in UTF-8 or UTF-16 come back unchanged.
func Decode(data []byte) ([]byte, error) {
	data, err := Unmark(data)
	if err != nil || isWide(data) {
		return nil, ErrEncoding
	}

	if !utf8.Valid(data) {
		return data, nil
	}
	data = bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))
	data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))

	last := len(bytes.TrimRight(data, " \t\n"))
	if end := bytes.IndexByte(data[last:], '\n'); end >= 0 {
		data = data[:last+end+1]
	}
	return data, nil
}

// Unmark is Decode for data in which every other byte counts. It changes only what begins with a byte order mark.
func Unmark(data []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	isConverted := !bytes.Equal(text, bytes.TrimPrefix(data, []byte(Mark)))
	if err != nil || isConverted && bytes.ContainsAny(text, "\x00\uFFFD") { // a secret or a payload would differ
		return nil, ErrEncoding
	}
	return text, nil
}

// isWide reports whether data has as many zero bytes as Latin letters have in UTF-16 or UTF-32.
func isWide(data []byte) bool {
	return len(data) >= 4 && 3*bytes.Count(data, []byte{0}) > len(data)
}
