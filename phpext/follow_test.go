//go:build php

package phpext

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"pogod/queue"
)

// The node closes the connection for a name that the extension should have refused. Outside a worker's script, a
// good name gets as far as the RuntimeException.
func TestFollowRefusesTheNamesThatTheNodeDoes(t *testing.T) {
	const last = 0x3100 // beyond the last space
	var want strings.Builder
	for c := range rune(last) {
		if !queue.ValidName(string(utf8.AppendRune(nil, c))) {
			fmt.Fprintf(&want, "%x ", c)
		}
	}
	want.WriteString("no no no no no no yes yes no yes")

	got := run(t, php(t, "", "-r", fmt.Sprintf(`
		function takes(array $forwards) {
			try { pogo_worker_follow($forwards); }
			catch (ValueError) { return false; }
			catch (RuntimeException) { return true; }
		}
		for ($c = 0; $c < %d; $c++) {
			takes(['q' => json_decode(sprintf('"\u%%04x"', $c))]) || printf('%%x ', $c);
		}
		$longest = str_repeat('x', %d);
		$values = [[''], [7], ["\xff"], ["\xed\xa0\x80"], ["\xc0\xaf"], ["x$longest"], [$longest], ['a b' => 'q'],
			array_fill(0, 1001, 'q'), array_fill(0, 1000, 'q')];
		echo implode(' ', array_map(fn ($v) => takes($v) ? 'yes' : 'no', $values));`, last, queue.MaxQueueName)))
	if got != want.String() {
		t.Errorf("got\n%s\nwant\n%s", got, want.String())
	}
}
