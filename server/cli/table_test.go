package cli

import (
	"strings"
	"testing"
)

func TestColumnsAlignInEveryScript(t *testing.T) {
	t.Parallel()
	var rows [][]cell
	for _, name := range []string{"plain", "注文確認", "e\u0301te\u0301", "a\u200cb 12\u00a0€", "注文確認メール"} {
		rows = append(rows, []cell{excerpt(name, 9), count(7, "")})
	}

	var got strings.Builder
	table(&got, false, []string{"NAME", ">JOBS"}, rows)
	want := "NAME       JOBS\n" +
		"plain         7\n" +
		"注文確認      7\n" +
		"e\u0301te\u0301           7\n" +
		"a\u200cb 12\u00a0€       7\n" +
		"注文確認…     7\n"
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
}
