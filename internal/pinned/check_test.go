package pinned

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheck(t *testing.T) {
	t.Parallel()
	const before = "flag b\nflag c\nflags d\n"
	for name, c := range map[string]struct {
		names        string
		update       bool
		fails, after string
	}{
		"the same":              {"c b b", false, "", before},
		"a new name":            {"a b c", false, "\"make pin\":\n\tflag a", before},
		"a new name, update":    {"a b c", true, "", "flag a\n" + before},
		"one is gone":           {"b", false, "bring it back:\n\tflag c", before},
		"one is gone, update":   {"b", true, "bring it back:\n\tflag c", before},
		"a renamed one, update": {"a b", true, "\tflag c\nnot listed:\n\tflag a", before},
	} {
		path := filepath.Join(t.TempDir(), "list.txt")
		if err := os.WriteFile(path, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}

		err := check(path, "flag", strings.Fields(c.names), c.update)
		if (err != nil) != (c.fails != "") || err != nil && !strings.HasSuffix(err.Error(), c.fails) {
			t.Errorf("%s: the error is %v, want %q", name, err, c.fails)
		}
		if after, err := os.ReadFile(path); err != nil || string(after) != c.after {
			t.Errorf("%s: the list became %q, %v", name, after, err)
		}
	}
}
