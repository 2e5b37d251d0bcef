package search

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

func TestALongPayloadIsSearchedWholeButNotKept(t *testing.T) {
	t.Parallel()
	const n = 4 * keptValues
	var ids, rows, serializedRows strings.Builder
	for i := range n {
		fmt.Fprintf(&ids, "%d,", i)
		fmt.Fprintf(&rows, `{"order":%d,"paid":true},`, i)
		fmt.Fprintf(&serializedRows, `i:%d;a:1:{s:4:"user";i:%d;}`, i, i)
	}
	command := fmt.Sprintf("a:%d:{%s}", n, &serializedRows)
	payload := fmt.Sprintf(`{"ids":[%s-1],"rows":[%s{}],"command":%q,"last":5}`, &ids, &rows, command)

	for text, want := range map[string]bool{
		"ids: 7999, order: 7998, user: 7997, last: 5": true, "ids: [0, 1, 2": true, "paid: true": true,
		"ids: [7999": false, "rows: 7999": false, "user: 8000": false,
	} {
		p := newPrinted(text)
		if got := p.in(nil, []byte(payload), bytes.ToLower); got != want {
			t.Errorf("%q: %t", text, got)
		}
		if kept := p.opened(&datum{text: payload, isString: true}).values; kept > n {
			t.Errorf("%q keeps %d values", text, kept)
		}
	}
}
