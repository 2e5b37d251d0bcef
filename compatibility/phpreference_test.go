package compatibility

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"pogod/internal/pinned"
)

const phpReferenceHead = `# PHP reference

[The guide](../php-api.md) shows how these functions and classes work together.
[Codes](../codes.md) says what to do after each code.

`

var (
	// phpDeclaration matches a function, a public method or a class, with its doc comment if it has one.
	phpDeclaration = regexp.MustCompile(`(?ms)^ *(?:/\*\*((?:[^*]|\*[^/])*)\*/\n *)?` +
		`(?:(?:public )?((?:static )?function (\w+)\(.*?\)(?:: \??\w+)?)\s*\{|final (?:readonly )?class (\w+))`)
	phpFileComment = regexp.MustCompile(`(?s)/\*\*(.*?)\*/`)
	phpCommentEdge = regexp.MustCompile(`(?m)^ *\* ?`)
	phpParamTag    = regexp.MustCompile(`^param (.+?) (\$\w+)(.*)$`)
)

// TestReferenceOfPHP makes docs/reference/php.md from the doc comments of the stubs and the public classes.
func TestReferenceOfPHP(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}

	want, declared := phpReferenceHead, 0
	for _, section := range [][2]string{
		{"Functions", "pogo"},
		{"Functions for many short jobs", "pogo-batches"},
		{"Functions for steps", "pogo-steps"},
		{"Functions for progress and results", "pogo-reports"},
		{"Functions for outboxes", "pogo-outbox"},
		{"Functions for frameworks", "pogo-frameworks"},
		{"Functions for pages", "pogo-pages"},
		{"Functions for locks and values", "pogo-locks"},
	} {
		stubs := read("php/stubs/" + section[1] + ".php")
		want += "## " + section[0] + "\n\n" + phpDocAsMarkdown(phpFileComment.FindStringSubmatch(stubs)[1]) +
			phpDeclarationsAsMarkdown(stubs)
		declared += strings.Count(stubs, "\nfunction ")
	}
	if listed := strings.Count(want, "\n### "); listed != declared {
		t.Fatalf("the reference lists %d of the %d functions in the stubs", listed, declared)
	}
	for _, class := range []string{"Client", "Worker", "Job", "Handle", "JobStatus", "Progress"} {
		want += phpDeclarationsAsMarkdown(read("php/src/" + class + ".php"))
	}

	pinned.Reference(t, "php.md", "the doc comments in php/stubs and php/src", strings.TrimSpace(want)+"\n")
}

// phpDeclarationsAsMarkdown gives each public declaration of a PHP file a section.
func phpDeclarationsAsMarkdown(source string) string {
	var page strings.Builder
	prefix := ""
	for _, match := range phpDeclaration.FindAllStringSubmatch(source, -1) {
		comment, signature, function, class := match[1], match[2], match[3], match[4]
		if strings.Contains(comment, "@internal") {
			continue
		}
		if class != "" {
			prefix = class + "::"
			fmt.Fprintf(&page, "## Pogod\\%s\n\n", class)
		} else {
			if prefix != "" {
				signature = strings.ReplaceAll(signature, "\n    ", "\n")
			}
			fmt.Fprintf(&page, "### `%s%s`\n\n```php\n%s\n```\n\n", prefix, function, signature)
		}
		page.WriteString(phpDocAsMarkdown(comment))
	}
	return page.String()
}

// phpDocAsMarkdown keeps the text of a doc comment, which is Markdown already, and makes a list of its tags.
func phpDocAsMarkdown(comment string) string {
	parts := strings.Split("\n"+strings.TrimSpace(phpCommentEdge.ReplaceAllString(comment, "")), "\n@")

	var list strings.Builder
	for _, tag := range parts[1:] {
		tag = strings.Join(strings.Fields(tag), " ")
		if param := phpParamTag.FindStringSubmatch(tag); param != nil {
			fmt.Fprintf(&list, "- `%s` (`%s`)%s\n", param[2], param[1], param[3])
			continue
		}

		name, rest, _ := strings.Cut(tag, " ")
		kind, text, _ := strings.Cut(rest, " ")
		if name == "return" {
			fmt.Fprintf(&list, "- Returns (`%s`) %s\n", kind, text)
		} else {
			fmt.Fprintf(&list, "- Throws `%s` %s\n", kind, text)
		}
	}

	page := ""
	for _, block := range []string{parts[0], list.String()} {
		if block = strings.TrimSpace(block); block != "" {
			page += block + "\n\n"
		}
	}
	return page
}
