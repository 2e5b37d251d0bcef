package compatibility

import (
	"cmp"
	"go/constant"
	"go/types"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/pinned"
)

// constants are those whose values are stored, or sent to another process. A pattern matches the whole name of a
// constant, or the name of its type after a colon.
var constants = map[string]string{
	"cron":                      `:CatchUp|:Overlap|:Outcome|Slot`,
	"cron/scheduled":            `:Kind|:Outcome`,
	"server/cluster":            `:op|:class|\w+File`,
	"server/cluster/identity":   `Proto\w+|\w+File|folder|unfinished|tokenPrefix`,
	"internal/command":          `:Op|:Cause|:Lag|:Code|:Flags|tag[A-Z]\w*|RunQueues`,
	"internal/datadir":          `:reason|\w+File`,
	"internal/link":             `:Op|:Role|:Outcome|BadArgument|TaskBit`,
	"server/cluster/compare":    `:Verdict`,
	"server/cluster/copies":     `\w+File`,
	"server/config/definitions": `\w+File`,
	"server/node/migrate":       `\w+File|Kept|building|verified|leaving`,
	"server/history":            `:Range|:kind|\w+File|fileMagic|totalID|firstID`,
	"server/node":               `\w+File`,
	"server/node/processes":     `\w+File`,
	"phpext/relay":              `:Op|noBody|bodyHere|bodyInFile`,
	"queue":                     `:JobState|:Outcome|DefaultPriority`,
	"raftfsm":                   `:Status|\w+Files?|logDir|replacedLog|backupMagic`,
	"raftfsm/wal":               `\w+Files?`,
	"wshub":                     `:Origin`,
	"wshub/mesh":                `:verb|buckets`,
}

// codes are the constants that programs see, in the same form.
var codes = map[string]string{
	"server/cli":       `Exit\w+`,
	"server/config":    `DefaultFile|fileSuffix`,
	"phpext/functions": `:int32`,
	"wshub":            `close[A-Z]\w*|errTooOften|errWatchlist`,
}

// versions may rise.
var versions = map[string]string{
	"server/cluster":          `version`,
	"server/cluster/identity": `joinVersion`,
	"internal/command":        `EntryVersion`,
	"internal/link":           `Version`,
	"raftfsm":                 `BackupVersion`,
	"storage":                 `FormatVersion`,
	"server/history":          `fileVersion`,
}

func TestPinnedConstants(t *testing.T) {
	t.Parallel()
	exactly := func(name string, value constant.Value) []string { return []string{name + " = " + value.ExactString()} }
	pinned.Formats.Check(t, "constant", selected(t, constants, exactly))
	pinned.Offered.Check(t, "code", selected(t, codes, exactly))

	level := atLeast("command.MaxLevel()", constant.MakeUint64(command.MaxLevel()))
	pinned.Formats.Check(t, "version", append(selected(t, versions, atLeast), level...))
}

// atLeast lists a version with all before it. So raising it adds a line, and lowering it removes one.
func atLeast(name string, version constant.Value) (lines []string) {
	for n, _ := constant.Int64Val(version); n > 0; n-- {
		lines = append(lines, name+" >= "+strconv.FormatInt(n, 10))
	}
	return lines
}

// selected returns the lines for the constants that the patterns match, by directory.
func selected(t *testing.T, patterns map[string]string, list func(string, constant.Value) []string) (lines []string) {
	for _, p := range checkedPackages(t) {
		wanted := regexp.MustCompile("^(" + patterns[p.dir] + ")$").MatchString
		for _, name := range p.types.Scope().Names() {
			c, ok := p.types.Scope().Lookup(name).(*types.Const)
			if !ok || name == "lastCause" || name == "closeLimit" { // the end of a list that grows, and a time-out
				continue
			}
			if wanted(name) || wanted(":"+types.TypeString(c.Type(), types.RelativeTo(p.types))) {
				lines = append(lines, list(p.types.Name()+"."+name, c.Val())...)
			}
		}
	}
	return lines
}

// spelled are the names that no table has, so they are found in the source, outside comments. A line has the
// directory and the groups of the pattern.
var spelled = []struct {
	list                 pinned.List
	kind, files, pattern string
}{
	{
		pinned.Offered, "variable", `\.(go|c|php)$`,
		`["'](POGOD?_[A-Z_]+|APP_BASE_PATH|MESSENGER_OPTIONS)[="']|` +
			`(?:[gG]etenv|LookupEnv|\benv)\(["'](\w+)|"(REVERB_APP_)"`,
	},
	{pinned.Offered, "inner-key", `^server/config/`, `\{name: "(\w+)", field:`},
	{pinned.Offered, "laravel-key", `^php/laravel/src/`, `\$config\['(\w+)'\]|setDefaults\('([\w.]+)'`},
	{pinned.Offered, "laravel-driver", `^php/laravel/src/`, `(?:addConnector|broadcasters->extend)\('(\w+)'`},
	{pinned.Offered, "symfony-option", `^php/symfony/src/Messenger/Dsn\.php$`, `'([a-z_]+)'[,\]]`},
	{pinned.Offered, "symfony-name", `^php/symfony/src/`, `(?:SCHEME|\$extensionAlias) = '([\w:/]+)'`},
	{pinned.Offered, "hub-path", `^wshub/`, `"(/[a-z]+/?)"`},
	{pinned.Offered, "hub-event", `^wshub/`, `"(pusher(?:_internal)?:\w+)"`},
	{
		pinned.Offered, "parameter", `^(server/(admin|api|call|status|subjects)|wshub)/`,
		`(?:c\.Query\(|\.ReadBool\(|ReadOnce\(c, |Pretty = text\(|(?:QueryArgs\(\)|query)\.(?:Peek|Has)\()"(\w+)"`,
	},
	// Members of JSON that is written or read without a struct: as text, or as the keys of a map.
	{
		pinned.Offered, "json-member",
		`^(server/(admin|call|status|subjects)|phpext/functions|phpext/ext|wshub)/|^queue/client/options\.go|` +
			`^server/cli/(doctor|phpreload)\.go`,
		`(?m)(?:^\s*|[{,] ?)\\?"(\w+)\\?":|\w\["(\w+)"\] = |(?:equals_literal\(name|readPush\(body), "(\w+)"`,
	},

	{pinned.Formats, "stored-name", `^(storage|queue|cron|kv|vault|raftfsm)/`, storedName},
	{pinned.Formats, "file", `^(internal/datadir|server/config)/`, `filepath\.Join\((?:path|c\.Node\.DataDir), ("[\w.]+")\)`},
	{pinned.Formats, "c-constant", `^phpext/ext/(link\.h|dispatch\.c)$`, `\b([A-Z_]{4,}) (=) (-?\d+)[, ]`},
}

// listedAs has the directory in which a file began, because a line of a list never changes.
var listedAs = map[string]string{
	"php/laravel/src/Install/ListenStandIn.php":    "php/laravel/src/Queue",
	"php/laravel/src/Payload/Options.php":          "php/laravel/src/Queue",
	"php/laravel/src/Reports/EncryptedResults.php": "php/laravel/src/Steps",
	"php/laravel/src/Settings/OutboxSettings.php":  "php/laravel/src/Outbox",
	"php/laravel/src/Settings/Replaced.php":        "php/laravel/src/Queue",
	"php/laravel/src/Settings/Settings.php":        "php/laravel/src/Queue",
	"php/src/Settings/Setting.php":                 "php/src/Http",
}

// handlers matches the files whose names are listed together, so that a route can move from one subject to another.
var handlers = regexp.MustCompile(`^server/(call|status|subjects)/`)

func folderOf(name string) string {
	if handlers.MatchString(name) {
		return "server/subjects"
	}
	return cmp.Or(listedAs[name], path.Dir(name))
}

// storedName matches the variable of a bucket or a key.
const storedName = `(\w+) +(=) (?:\[\]byte|(?:buckets\.)?Shared)\(("[\w -]+")\)`

func TestPinnedSpellings(t *testing.T) {
	t.Parallel()
	files := sources(t)
	for _, s := range spelled {
		wanted, pattern := regexp.MustCompile(s.files), regexp.MustCompile(s.pattern)
		var lines []string
		for name, text := range files {
			if !wanted.MatchString(name) {
				continue
			}
			for _, groups := range pattern.FindAllStringSubmatch(text, -1) {
				if strings.Contains(groups[0], `"pogod_`) { // a metric: those are taken from a scrape
					continue
				}
				groups[0] = folderOf(name)
				lines = append(lines, strings.Join(strings.Fields(strings.Join(groups, " ")), " "))
			}
		}
		s.list.Check(t, s.kind, lines)
	}
}

// sources returns the product's source files by their paths, without comments.
func sources(t *testing.T) map[string]string {
	source := regexp.MustCompile(`\.(go|c|h|php)$`)
	notProduct := regexp.MustCompile(`^(\..|bin$|bench$|docs$|examples$|cluster_test$|internal/(pinned|testseed)$)|` +
		`_test\.go$|testdata|^wshub/internal/pusher$|/(tests|vendor|node_modules)$`)
	comment := regexp.MustCompile(`(^|\s)// .*|/\*[ *](?s:.*?)\*/`)

	files := map[string]string{}
	err := fs.WalkDir(os.DirFS("."), ".", func(name string, d fs.DirEntry, err error) error {
		switch skip := notProduct.MatchString(name); {
		case err == nil && skip && d.IsDir():
			return fs.SkipDir
		case err != nil || skip || !source.MatchString(name):
			return err
		}
		text, err := os.ReadFile(name)
		files[name] = comment.ReplaceAllString(string(text), "")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
