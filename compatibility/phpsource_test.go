package compatibility

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

// The references are read from the PHP source with expressions, so that they need no PHP.
var (
	// phpDeclaration matches what is public, with its doc comment if it has one.
	phpDeclaration = regexp.MustCompile(`(?ms)^ *(?:/\*\*((?:[^*]|\*[^/])*)\*/\n *)?(?:` +
		`(?:public )?((?:static )?function (\w+)\(.*?\)(?:: [\w?|\\]+)?)\s*\{|` +
		`(?:(?:final|abstract|readonly) )*(?:class|trait|enum|interface) (\w+)[^\n]*\n *\{|` +
		`(?:public (?:const )?|case )([^\n;(]+);)`)
	phpNamespace   = regexp.MustCompile(`(?m)^namespace (.+);`)
	phpCommentEdge = regexp.MustCompile(`(?m)^ *\* ?`)
	phpParamTag    = regexp.MustCompile(`^param (.+?) ((?:\.\.\.)?\$\w+)(.*)$`)

	// phpTypeTag ends the type at the first space outside brackets.
	phpTypeTag = regexp.MustCompile(`^(return|throws) ((?:<[^<>]*(?:<[^<>]*>[^<>]*)*>|\{[^{}]*\}|\S)+) ?(.*)$`)
)

// phpFile is what a file declares, without that which is @internal.
type phpFile struct {
	namespace, class, comment string
	members                   []phpMember
}

// phpMember is a function or a method, or else a constant, a case or a property, which has no signature.
type phpMember struct {
	name, signature, comment string
}

func readText(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// parsePHP returns an empty file for an internal class.
func parsePHP(source string) (file phpFile) {
	for _, match := range phpDeclaration.FindAllStringSubmatch(source, -1) {
		comment, signature, function, class, value := match[1], match[2], match[3], match[4], match[5]
		internal := strings.Contains(comment, "@internal")

		switch {
		case internal && class != "":
			return phpFile{}
		case class != "":
			file = phpFile{namespace: phpNamespace.FindStringSubmatch(source)[1], class: class, comment: comment}
		case !internal:
			if file.class != "" {
				signature = strings.ReplaceAll(signature, "\n    ", "\n")
			}
			file.members = append(file.members, phpMember{function + value, signature, comment})
		}
	}
	return file
}

func (f phpFile) fullName() string {
	return f.namespace + `\` + f.class
}

// membersAsMarkdown lists the constants and properties, and gives each function a section with such a heading.
func (f phpFile) membersAsMarkdown(t *testing.T, heading string) string {
	prefix := ""
	if f.class != "" {
		prefix = f.class + "::"
	}

	var values, functions string
	for _, m := range f.members {
		text := describe(t, prefix+m.name, m.comment)
		if m.signature == "" {
			values += fmt.Sprintf("- `%s`: %s\n", m.name, oneLine(text))
		} else {
			functions += fmt.Sprintf("%s `%s%s`\n\n```php\n%s\n```\n\n%s", heading, prefix, m.name, m.signature, text)
		}
	}
	if values != "" {
		values += "\n"
	}
	return values + functions
}

// describe is phpDocAsMarkdown for a public name, which must have a description. Types alone are none.
func describe(t *testing.T, name, comment string) string {
	t.Helper()
	text := phpDocAsMarkdown(comment)
	if !regexp.MustCompile("(?m)^[^-\n]|`\\) \\S").MatchString(text) {
		t.Errorf("%s is public, and has no description: give it a doc comment, or mark it @internal", name)
	}
	return text
}

// phpDocAsMarkdown keeps the text of a doc comment, which is Markdown already, and makes a list of its tags.
func phpDocAsMarkdown(comment string) string {
	parts := strings.Split("\n"+strings.TrimSpace(phpCommentEdge.ReplaceAllString(comment, "")), "\n@")

	list := ""
	for _, tag := range parts[1:] {
		param, typed := phpParamTag.FindStringSubmatch(oneLine(tag)), phpTypeTag.FindStringSubmatch(oneLine(tag))
		switch {
		case param != nil:
			list += fmt.Sprintf("- `%s` (`%s`)%s\n", param[2], param[1], param[3])
		case typed != nil && typed[1] == "return":
			list += strings.TrimSpace(fmt.Sprintf("- Returns (`%s`) %s", typed[2], typed[3])) + "\n"
		case typed != nil:
			list += strings.TrimSpace(fmt.Sprintf("- Throws `%s` %s", typed[2], typed[3])) + "\n"
		}
	}

	page := ""
	for _, block := range []string{parts[0], list} {
		if block = strings.TrimSpace(block); block != "" {
			page += block + "\n\n"
		}
	}
	return page
}

func oneLine(text string) string {
	return strings.Join(strings.Fields(text), " ")
}
