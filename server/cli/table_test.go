package cli

import (
	"strings"
	"testing"

	"pogod/server/cli/view"
)

func TestColumnsAlignInEveryScript(t *testing.T) {
	t.Parallel()
	var rows [][]view.Cell
	for _, name := range []string{"plain", "注文確認", "e\u0301te\u0301", "a\u200cb 12\u00a0€", "注文確認メール"} {
		rows = append(rows, []view.Cell{view.Excerpt(name, 9), view.Count(7, "")})
	}

	var got strings.Builder
	view.Table(&got, false, []string{"NAME", ">JOBS"}, rows)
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
