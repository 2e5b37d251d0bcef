package textfile

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"
)

func wide(text string, order binary.AppendByteOrder) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

func TestDecode(t *testing.T) {
	t.Parallel()
	const text = " é🙂 \n\nb \n"
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	for saved, want := range map[string]string{
		text:                                    text,
		windows:                                 text,
		strings.ReplaceAll(text, "\n", "\r"):    text,
		Mark + windows + "\r\n \t\r\n ":         text,
		wide(Mark+windows, binary.LittleEndian): text,
		wide(Mark+text+"\n", binary.BigEndian):  text,
		Mark + "\x80\r\n":                       "\x80\r\n",
		"":                                      "",
		"a":                                     "a",
		"\x80\r\n\x00\n\n":                      "\x80\r\n\x00\n\n",
	} {
		if got, err := Decode([]byte(saved)); err != nil || string(got) != want {
			t.Errorf("%q: %q, %v", saved, got, err)
		}
	}

	for _, saved := range []string{
		wide("secret", binary.LittleEndian), wide("secret", binary.BigEndian),
		"\xFF\xFEa\x00b", "\xFF\xFEa\x00\x00\xD8", "\xFF\xFE\x00\x00a\x00\x00\x00", "\x00\x00\xFE\xFF\x00\x00\x00a",
	} {
		if got, err := Decode([]byte(saved)); !errors.Is(err, ErrEncoding) {
			t.Errorf("%q: %q, %v", saved, got, err)
		}
	}
}

func TestReadNamesTheFile(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	for saved, want := range map[string]string{
		strings.Repeat("x", 1025): " is larger than 1 KiB", "a\x00b\x00": " looks like UTF-32, or like UTF-16",
	} {
		if err := os.WriteFile(path, []byte(saved), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Read(path, 1024); err == nil || !strings.HasPrefix(err.Error(), path+want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}
