package cut

import "testing"

func TestNoCharacterIsSplit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		text        string
		n           int
		first, last string
	}{
		{"abc", 3, "abc", "abc"},
		{"abcd", 3, "abc", "bcd"},
		{"é-é", 4, "é-", "-é"},
		{"😀😀", 7, "😀", "😀"},
	} {
		if first, last := First(c.text, c.n), Last(c.text, c.n); first != c.first || last != c.last {
			t.Errorf("%d bytes of %q: %q and %q", c.n, c.text, first, last)
		}
	}
}

func TestAReplacementStaysWithinTheLimit(t *testing.T) {
	t.Parallel()
	if first, last := FirstValid("a\xffbcd", 5), LastValid("abc\xffd", 5); first != "a\uFFFDb" || last != "c\uFFFDd" {
		t.Errorf("%q and %q", first, last)
	}
}
