package compatibility

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"pogod/internal/pinned"
)

func TestReferenceOfLaravel(t *testing.T) {
	t.Parallel()
	page := makeReference(t, "laravel")

	for _, line := range pinned.Offered.Names(t, "laravel-key") {
		key := strings.Fields(line)[1]
		isLaravels := slices.Contains([]string{"driver", "name", "stores"}, key)
		if !isLaravels && !strings.Contains(page, "`"+key+"`") {
			t.Errorf("the reference lacks the key %s", key)
		}
	}
}

func TestReferenceOfSymfony(t *testing.T) {
	t.Parallel()
	makeReference(t, "symfony")
}

// reference reads one package for its template in testdata, which has the order of the page and the links to the
// guides. The template calls the exported methods. It names a file by its path below the package's src, or below
// php/src with "shared/" before it, and without ".php".
type reference struct {
	t     *testing.T
	files map[string]string
	shown map[string]bool // the files whose class is on the page
}

func makeReference(t *testing.T, framework string) string {
	r := &reference{t: t, files: map[string]string{}, shown: map[string]bool{}}
	r.load("php/"+framework+"/src", "")
	r.load("php/src", "shared/")

	var text strings.Builder
	layout := template.Must(template.ParseFiles("compatibility/testdata/" + framework + ".tmpl"))
	if err := layout.Execute(&text, r); err != nil {
		t.Fatal(err)
	}
	page := regexp.MustCompile(`\n{3,}`).ReplaceAllString(strings.TrimSpace(text.String()), "\n\n") + "\n"

	r.checkComplete(page)
	pinned.Reference(t, framework+".md", "the comments, settings and commands in php/"+framework+"/src", page)
	return page
}

func (r *reference) load(folder, prefix string) {
	err := fs.WalkDir(os.DirFS(folder), ".", func(path string, _ fs.DirEntry, err error) error {
		if name, isPHP := strings.CutSuffix(path, ".php"); isPHP {
			r.files[prefix+name] = readText(r.t, folder+"/"+path)
		}
		return err
	})
	if err != nil {
		r.t.Fatal(err)
	}
}

// checkComplete fails the test for a public class, a command or a variable that the template has left out.
func (r *reference) checkComplete(page string) {
	variable := regexp.MustCompile(`(?:\benv\(|variable\(|VARIABLE = )'((?:POGOD|QUEUE|REVERB|DB)_\w+)'`)
	for name, source := range r.files {
		if strings.HasPrefix(name, "shared/") {
			continue
		}
		if !r.shown[name] && parsePHP(source).class != "" {
			r.t.Errorf("%s is public: add it to the template in compatibility/testdata, or mark it @internal", name)
		}

		for _, found := range append(variable.FindAllStringSubmatch(source, -1), commandName.FindStringSubmatch(source)) {
			if found != nil && !strings.Contains(page, "`"+found[1]+"`") {
				r.t.Errorf("the reference lacks %s, which %s has", found[1], name)
			}
		}
	}
}

// find returns the groups of a pattern that a text must match.
func (r *reference) find(pattern, text string) []string {
	groups := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if groups == nil {
		r.t.Fatalf("%s is not in the source that begins with %.200q", pattern, text)
	}
	return groups
}

// firstGroup is "" if the pattern does not match.
func firstGroup(pattern, text string) string {
	if groups := regexp.MustCompile(pattern).FindStringSubmatch(text); groups != nil {
		return groups[1]
	}
	return ""
}

func (r *reference) class(name string) phpFile {
	file := parsePHP(r.files[name])
	if file.class == "" {
		r.t.Fatalf("%s has no public class", name)
	}
	r.shown[name] = true
	return file
}

// Classes gives each class a section, with all its public members.
func (r *reference) Classes(names ...string) (text string) {
	for _, name := range names {
		file := r.class(name)
		text += fmt.Sprintf("### `%s`\n\n`%s`\n\n", file.class, file.fullName()) +
			describe(r.t, name, file.comment) + file.membersAsMarkdown(r.t, "####")
	}
	return text
}

// Methods shows these methods of a class, whose others are the framework's own, or are called only by pogod.
func (r *reference) Methods(name string, methods ...string) string {
	file := r.class(name)
	file.members = slices.DeleteFunc(file.members, func(m phpMember) bool { return !slices.Contains(methods, m.name) })
	if len(file.members) != len(methods) {
		r.t.Errorf("%s lacks one of the methods %v", name, methods)
	}
	return file.membersAsMarkdown(r.t, "####")
}

// Summaries lists classes with the first sentence of each. A shared one links to its section in php.md.
func (r *reference) Summaries(names ...string) string {
	text := "| Class | What it is |\n|---|---|\n"
	for _, name := range names {
		file := r.class(name)
		label := "`" + file.fullName() + "`"
		if strings.HasPrefix(name, "shared/") {
			label = fmt.Sprintf("[%s](php.md#%s)", label, strings.ToLower(strings.ReplaceAll(file.fullName(), `\`, "")))
		}
		text += row(label, firstGroup(`^(.*?\.)(?: |$)`, oneLine(describe(r.t, name, file.comment))))
	}
	return text
}

// Omit leaves out files that are not @internal, but whose content the page has in another place.
func (r *reference) Omit(names ...string) string {
	for _, name := range names {
		r.shown[name] = true
	}
	return ""
}

func row(cells ...string) string {
	return "| " + strings.Join(cells, " | ") + " |\n"
}

// code marks a name or a value of PHP as code. Null is an empty cell.
func code(value string) string {
	if value = strings.Trim(value, "'"); value == "" || value == "null" {
		return ""
	}
	return "`" + value + "`"
}

// described returns the text as a sentence, and fails the test if there is none.
func (r *reference) described(name, text string) string {
	if text = oneLine(text); text == "" {
		r.t.Errorf("%s has no description in the source", name)
		return ""
	}
	return strings.ToUpper(text[:1]) + strings.TrimSuffix(text[1:], ".") + "."
}

// phpLiteral matches a default.
const phpLiteral = `('[^']*'|\[[^\]]*\]|\d+|true|false|null)`

// settingLine matches a key in an array, or one that is read from $config, with the comment above it.
var settingLine = regexp.MustCompile(`(?m)((?:^ *// .*\n)*)^ *(?:\$\w+ = \$config\[)?'(\w+)'(.*)`)

// setting is a key of the configuration.
type setting struct {
	Key, Variable, Default, Text string
}

// Settings returns the keys from the line of a file that has start, up to the end of that statement. The comment above
// a key describes it. Without one, the description of its variable counts.
func (r *reference) Settings(name, start string) (settings []setting) {
	source := r.files[name]
	statement := r.find(`(?m)(?:^ *// .*\n)*.*`+regexp.QuoteMeta(start)+`(?s:.*?);$`, source)[0]

	for _, line := range settingLine.FindAllStringSubmatch(statement, -1) {
		key, value, text := line[2], r.expand(line[3], source), strings.ReplaceAll(line[1], "// ", "")
		if key == "driver" || key == "worker" { // a driver is no choice, and the workers' keys have their own table
			continue
		}

		variable := firstGroup(`env\('(\w+)'`, value)
		if text == "" && variable != "" {
			text = r.variable(variable)
		}
		byDefault := cmp.Or(
			firstGroup(`(?:^ => |env\('\w+', |\?: )`+phpLiteral, value),
			firstGroup(`(?:get\(|\$options\[|= \$config\[)'`+key+`'[\])] \?\? `+phpLiteral, source),
		)
		settings = append(settings, setting{code(key), code(variable), code(byDefault), r.described(key, text)})
	}
	return settings
}

// expand replaces the local variables in an expression by their values, and the constants that name a variable of the
// environment by those names.
func (r *reference) expand(expression, source string) string {
	expression = regexp.MustCompile(`\$\w+`).ReplaceAllStringFunc(expression, func(local string) string {
		return firstGroup(regexp.QuoteMeta(local)+` = (.*);`, source)
	})

	return regexp.MustCompile(`\w+::\w*VARIABLE`).ReplaceAllStringFunc(expression, func(constant string) string {
		class, name, _ := strings.Cut(constant, "::")
		file := cmp.Or(firstGroup(`use Pogod\\Laravel\\([\w\\]+\\`+class+`);`, source), class)
		return r.find(`const `+name+` = ('\w+');`, r.files[strings.ReplaceAll(file, `\`, "/")])[1]
	})
}

// variable returns what follows "NAME: " in a doc comment, up to the end of that paragraph or tag.
func (r *reference) variable(name string) string {
	for _, source := range r.files {
		if strings.Contains(source, " "+name+": ") { // much quicker than the expression
			if text := firstGroup(`\* (?:@param .*)?`+name+`: (.*(?:\n *\* +[^@ ].*)*)`, source); text != "" {
				return phpCommentEdge.ReplaceAllString(text, "")
			}
		}
	}
	return ""
}

// Variables lists variables of the environment that have no key.
func (r *reference) Variables(names ...string) string {
	text := "| Variable | Meaning |\n|---|---|\n"
	for _, name := range names {
		text += row(code(name), r.described(name, r.variable(name)))
	}
	return text
}

// BundleSettings returns the nodes of a bundle's configuration. Each is a paragraph of its configure().
func (r *reference) BundleSettings(name string) (settings []setting) {
	configure := r.find(`(?s)function configure\(.*?\n    \}`, r.files[name])[0]
	node := regexp.MustCompile(`\$(\w+)->(?:rootNode\(\)->)?children\(\)->\w+Node\('(\w+)'\)((?s:.*?))\n(?:\n|    \})`)
	defaults := strings.NewReplacer("defaultFalse(", "defaultValue(false", "canBeDisabled(", "defaultValue(true")

	for _, m := range node.FindAllStringSubmatch(configure, -1) {
		key, calls := strings.TrimPrefix(m[1]+"."+m[2], "definition."), defaults.Replace(m[3])
		text := r.described(key, firstGroup(`->info\(["'](.*?)["']\)`, calls))
		settings = append(settings, setting{code(key), "", code(firstGroup(`defaultValue\(`+phpLiteral, calls)), text})
	}
	if nodes := strings.Count(configure, "Node('"); nodes != len(settings) {
		r.t.Errorf("the reference lists %d of the %d nodes of %s", len(settings), nodes, name)
	}
	return settings
}

var (
	commandName = regexp.MustCompile(`(?:#\[AsCommand\(|(?i:signature) = )'([\w:-]+)`)

	// An input of a command, as Laravel's signature has it, and as Symfony's methods do.
	signatureInput = regexp.MustCompile(`\{(--)?([\w-]+)(=?)(\*?)(\S*?)(?: : (.*))?\}`)
	addedInput     = regexp.MustCompile(`->add(Option|Argument)\(\s*'([\w-]+)',(?:\s*null,)?\s*([^,)]+)` +
		`(?:,\s*(?:'([^']*)'|"([^"]*)"))?(?:,\s*'(\w+)')?,?\s*\);`)
)

// Command gives a command a section. The files are its class, and a parent that defines its inputs.
func (r *reference) Command(names ...string) string {
	source := r.files[names[0]]
	name := r.find(commandName.String(), source)[1]
	about := r.described(name, firstGroup(`(?:AsCommand\('[^']*', |description = )["'](.*)["'](?:\)\]|;)`, source))
	r.shown[names[0]] = true

	return fmt.Sprintf("### `%s`\n\n%s\n\n%s", name, about, r.Inputs(names[len(names)-1]))
}

// Inputs lists the arguments and options that a file defines.
func (r *reference) Inputs(name string) string {
	source := r.spellOut(r.files[name])
	signature := firstGroup(`(?is)signature = '(.*?)';`, source)

	var rows []string
	add := func(label string, repeats bool, byDefault, text string) {
		if text = r.described(label+" of "+name, text); repeats {
			text += " It may be repeated."
		}
		rows = append(rows, row(code(label), code(byDefault), text))
	}

	for _, m := range signatureInput.FindAllStringSubmatch(signature, -1) {
		add(m[1]+m[2]+m[3], m[4] != "", m[5], m[6])
	}
	for _, m := range addedInput.FindAllStringSubmatch(source, -1) {
		mode := m[3]
		if strings.HasPrefix(mode, "$") {
			mode = r.expand(mode, source)
		}
		add(inputLabel(m[1], m[2], mode), strings.Contains(mode, "IS_ARRAY"), m[6], m[4]+m[5])
	}

	defined := strings.Count(signature, "{") + strings.Count(source, "->addOption(") + strings.Count(source, "->addArgument(")
	if defined != len(rows) {
		r.t.Errorf("the reference lists %d of the %d arguments and options of %s", len(rows), defined, name)
	}
	return "| Argument or option | Default | Meaning |\n|---|---|---|\n" + strings.Join(rows, "")
}

// spellOut puts the topics of pogod:check into the description that PHP would compute.
func (r *reference) spellOut(source string) string {
	var topics []string
	for _, m := range regexp.MustCompile(`case \w+ = '(\w+)'`).FindAllStringSubmatch(r.files["shared/Check/Topic"], -1) {
		topics = append(topics, code(m[1]))
	}
	return strings.ReplaceAll(source, "' . self::topics()", strings.Join(topics, ", ")+"'")
}

func inputLabel(kind, name, mode string) string {
	switch {
	case kind == "Argument" && strings.Contains(mode, "REQUIRED"):
		return name
	case kind == "Argument":
		return "[" + name + "]"
	case strings.Contains(mode, "VALUE_NONE"):
		return "--" + name
	default:
		return "--" + name + "="
	}
}
