package compatibility

import (
	"regexp"
	"strings"
	"testing"

	"pogod/internal/pinned"
)

const phpReferenceHead = `# PHP reference

[The guide](../php-api.md) shows how these functions and classes work together.
[Codes](../codes.md) says what to do after each code.

`

var phpFileComment = regexp.MustCompile(`(?s)/\*\*(.*?)\*/`)

// TestReferenceOfPHP makes docs/reference/php.md from the doc comments of the stubs and the public classes.
func TestReferenceOfPHP(t *testing.T) {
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
		stubs := readText(t, "php/stubs/"+section[1]+".php")
		want += "## " + section[0] + "\n\n" + phpDocAsMarkdown(phpFileComment.FindStringSubmatch(stubs)[1]) +
			parsePHP(stubs).membersAsMarkdown(t, "###")
		declared += strings.Count(stubs, "\nfunction ")
	}
	if listed := strings.Count(want, "\n### "); listed != declared {
		t.Fatalf("the reference lists %d of the %d functions in the stubs", listed, declared)
	}
	for _, name := range strings.Fields(`Client Worker Job Handle JobStatus Progress PushesFailed FailedPush Steps Child
		Steps/StepFailed Steps/ChildrenFailed Steps/ChildOutcome Steps/StepException Steps/NotFinished Steps/Suspended
		Steps/Fake`) {
		file := parsePHP(readText(t, "php/src/"+name+".php"))
		want += "## " + file.fullName() + "\n\n" + describe(t, name, file.comment) + file.membersAsMarkdown(t, "###")
	}

	pinned.Reference(t, "php.md", "the doc comments in php/stubs and php/src", strings.TrimSpace(want)+"\n")
}
