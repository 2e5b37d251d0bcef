package terminal_test

import (
	"testing"

	"pogod/internal/terminal"
)

func TestEveryScriptIsPrintedAndMeasured(t *testing.T) {
	t.Parallel()
	for text, width := range map[string]int{
		"plain":                           5,
		"12\u00a0EUR":                     6,
		"می\u200cخواهم":                   7,
		"שלום\u200f!":                     5,
		"注文\u3000確認":                      10,
		"주문":                              4,
		"e\u0301te\u0301":                 3,
		"น้ำ":                             2,
		"\U0001f469\u200d\U0001f4bb":      2,
		"\U0001f1eb\U0001f1f7 co\u00adop": 7,
	} {
		if line := terminal.Line(text); line != text || terminal.Width(line) != width {
			t.Errorf("%q became %q, in %d columns, want %d", text, line, terminal.Width(line), width)
		}
	}
}

func TestTextCannotMoveTheCursor(t *testing.T) {
	t.Parallel()
	const text = "a\nb\tc\x1b[2J\r\x7f\u009b\u2028\u202e\u2067\xff"
	if got, want := terminal.Line(text), "a b c\ufffd[2J\ufffd\ufffd\ufffd\ufffd\ufffd\ufffd\ufffd"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCutKeepsWholeLetters(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"abcd":                          "abcd",
		"abcde":                         "abc…",
		"注文":                            "注文",
		"注文確認":                          "注…",
		"abe\u0301fg":                   "abe\u0301…",
		"ab\U0001f469\u200d\U0001f4bbc": "ab…",
	} {
		if got := terminal.Cut(text, 4); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
}
