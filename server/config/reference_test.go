package config

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"pogod/internal/pinned"
)

func TestReferenceOfKeys(t *testing.T) {
	t.Parallel()
	var b strings.Builder
	b.WriteString("# Configuration keys\n\n" +
		"[The guide](../configuration.md) says how to write values, and what a reload does.\n" +
		"The keys of `[queue]` except `auto_create` also work in `[queue.NAME]`.\n")

	needs := map[Effect]string{Live: "a reload", NewPHP: "a reload (new PHP processes)", Restart: "a restart"}
	table := ""
	for _, k := range Keys() {
		if k.Table != table {
			table = k.Table
			fmt.Fprintf(&b, "\n## %s\n\n", table)
		}

		what := k.Type
		if k.Bounds != "" {
			what += ", " + k.Bounds
		}
		facts := fmt.Sprintf("Type: %s. Default: %s. A change needs %s.", what, k.Default, needs[k.Effect])
		if k.Env != "" {
			facts += " Variable: `" + k.Env + "`."
		}
		b.WriteString(wrapped("-", fmt.Sprintf("`%s`: %s %s", k.Name, k.Meaning, details[k.Table+" "+k.Name])))
		b.WriteString(wrapped(" ", facts))
	}
	pinned.Reference(t, "configuration.md", "the rows of `server/config/keys.go` and `details_test.go`", b.String())
}

func TestDetailsBelongToKeys(t *testing.T) {
	t.Parallel()
	for name := range details {
		if !slices.ContainsFunc(Keys(), func(k Key) bool { return k.Table+" "+k.Name == name }) {
			t.Errorf("details names %s, which is no key", name)
		}
	}
}

// wrapped continues a line of a Markdown list with a text, in lines of at most 100 columns.
func wrapped(line, text string) (lines string) {
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, "*", `\*`)) {
		if len(line)+1+len(word) > 100 {
			lines, line = lines+line+"\n", " "
		}
		line += " " + word
	}
	return lines + line + "\n"
}

func TestTheExampleOfTheGuideLoads(t *testing.T) {
	t.Parallel()
	guide, err := os.ReadFile("../../docs/configuration.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(guide), "```toml\n")
	example, _, _ := strings.Cut(rest, "```")

	if c := parsed(t, example, vars{"SHOP_SECRET": "secret"}); len(c.Workers) == 0 || len(c.Inert) > 0 {
		t.Errorf("the example has no worker, or keys without effect: %+v", c)
	}
}
