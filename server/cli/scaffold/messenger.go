package scaffold

import (
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"pogod/internal/textfile"
	"pogod/server/cli/dotenv"
)

// This file reads the configuration of Messenger as Symfony's kernel would, but without running PHP.

const (
	packagesDir = "config/packages"
	maxYAML     = 4 << 20
)

// messenger is the configuration in one environment.
type messenger struct {
	app, environment string
	files            []string // those that were read, so that imports end
	note             func(format string, args ...any)

	transports []*transport      // in the order of the files
	failures   []string          // the names of the failure transports
	parameters map[string]string // of the container, those that are scalars
	variables  *dotenv.Variables
	isSwitched bool     // an edit points dsnVariable at pogod
	connection string   // Doctrine's default one; "" if no file names any
	others     []string // the environments that have a when@
	unread     []string // files that seem to configure Messenger, and are PHP or broken
}

type transport struct {
	Name    string
	DSN     string
	Failure string `yaml:"failure_transport"`
	Options struct {
		QueueName string `yaml:"queue_name"`
		Stream    string
	}
}

// section is a YAML file, or its part for one environment.
type section struct {
	Imports    []yaml.Node
	Parameters map[string]yaml.Node
	Doctrine   struct {
		DBAL struct {
			Default     string `yaml:"default_connection"`
			Connections yaml.Node
		}
	}
	Framework struct {
		Messenger struct {
			Failure    string `yaml:"failure_transport"`
			Transports yaml.Node
		}
	}
}

var (
	placeholder    = regexp.MustCompile(`%(env\((?:[\w.]*:)*(\w+)\)|[\w.-]+)%`)
	aboutMessenger = regexp.MustCompile(`(?is)messenger.*transport`)
)

// readMessenger reads the files of an environment, in the order in which they override each other. For "", that is the
// one in which Symfony would boot the application.
func (p *Plan) readMessenger(environment string) *messenger {
	given := dotenv.Environment()
	if given["APP_ENV"] = environment; environment == "" {
		delete(given, "APP_ENV")
	}

	m := &messenger{app: p.Dir, note: p.note, parameters: map[string]string{}, variables: dotenv.Read(p.Dir, "", given)}
	environment = cmp.Or(m.variable("APP_ENV"), "dev")
	m.environment = environment
	for _, pattern := range []string{
		packagesDir + "/*", packagesDir + "/" + environment + "/*",
		"config/services.*", "config/services_" + environment + ".*",
	} {
		m.readAll(pattern)
	}
	return m
}

// variable returns "" for one that is not known.
func (m *messenger) variable(name string) string {
	if name == dsnVariable && m.isSwitched {
		return scheme + defaultQueue
	}
	value, err := m.variables.Get(name)
	if err != nil {
		m.note(`%v. Then remove pogod.toml, and run "pogod init" again.`, err)
	}
	return value
}

// textOf returns "" for a file that cannot be read.
func textOf(app, file string) string {
	text, _ := textfile.Read(filepath.Join(app, file), maxYAML)
	return string(text)
}

// environments returns those that have a configuration of their own, and dev and prod.
func (m *messenger) environments() []string {
	all := append([]string{"dev", "prod"}, m.others...)
	entries, _ := os.ReadDir(filepath.Join(m.app, packagesDir)) // it need not exist
	for _, e := range entries {
		if e.IsDir() {
			all = append(all, e.Name())
		}
	}

	slices.Sort(all)
	return slices.Compact(all)
}

func (m *messenger) readAll(pattern string) {
	files, _ := fs.Glob(os.DirFS(m.app), pattern) // Symfony reports a wrong pattern
	for _, file := range files {
		if !slices.Contains(m.files, file) {
			m.files = append(m.files, file)
			m.read(file)
		}
	}
}

func (m *messenger) read(file string) {
	isYAML := slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(file))
	if !isYAML && filepath.Ext(file) != ".php" {
		return
	}

	text := textOf(m.app, file)
	var parts map[string]yaml.Node
	if !isYAML || yaml.Unmarshal([]byte(text), &parts) != nil {
		if aboutMessenger.MatchString(text) {
			m.unread = append(m.unread, file)
		}
		return
	}

	for key := range parts {
		if environment, ok := strings.CutPrefix(key, "when@"); ok {
			m.others = append(m.others, environment)
		}
	}

	// Keys of another form are left out.
	var common, own section
	when := parts["when@"+m.environment]
	_ = yaml.Unmarshal([]byte(text), &common)
	_ = when.Decode(&own)
	m.add(&common, filepath.Dir(file))
	m.add(&own, filepath.Dir(file))
}

// add lays a section of a file in dir over the earlier ones.
func (m *messenger) add(s *section, dir string) {
	for _, entry := range s.Imports {
		var imported struct{ Resource string }
		if entry.Decode(&imported.Resource) != nil {
			_ = entry.Decode(&imported)
		}
		if strings.HasSuffix(imported.Resource, "/") {
			imported.Resource += "*"
		}
		m.readAll(filepath.Join(dir, imported.Resource))
	}

	for name, node := range s.Parameters {
		var text string
		if node.Decode(&text) == nil {
			m.parameters[name] = text
		}
	}

	// Unless one is chosen, the first connection is the default.
	m.connection = cmp.Or(s.Doctrine.DBAL.Default, m.connection)
	if named := s.Doctrine.DBAL.Connections; named.Kind == yaml.MappingNode && len(named.Content) > 0 {
		m.connection = cmp.Or(m.connection, named.Content[0].Value)
	}

	m.failures = append(m.failures, s.Framework.Messenger.Failure)
	m.addTransports(&s.Framework.Messenger.Transports)
}

// addTransports takes a table by name, or a list in which each has a name.
func (m *messenger) addTransports(all *yaml.Node) {
	var list []yaml.Node
	_ = all.Decode(&list)
	for _, settings := range list {
		var named transport
		_ = settings.Decode(&named)
		m.addTransport(named.Name, &settings)
	}

	// Only a map gets the entries that "<<" merges in, and it forgets their order.
	var table map[string]yaml.Node
	_ = all.Decode(&table)
	byPlace := func(a, b string) int {
		return cmp.Or(cmp.Compare(table[a].Line, table[b].Line), cmp.Compare(table[a].Column, table[b].Column))
	}
	for _, name := range slices.SortedFunc(maps.Keys(table), byPlace) {
		settings := table[name]
		m.addTransport(name, &settings)
	}
}

func (m *messenger) addTransport(name string, settings *yaml.Node) {
	i := slices.IndexFunc(m.transports, func(t *transport) bool { return t.Name == name })
	if i < 0 {
		i = len(m.transports)
		m.transports = append(m.transports, &transport{Name: name})
	}

	t := m.transports[i]
	if settings.Decode(&t.DSN) != nil {
		_ = settings.Decode(t) // keys of another form are left out
	}
	m.failures = append(m.failures, t.Failure)
}

// withParameters replaces the parameters of the container that are known. They may hold further ones.
func (m *messenger) withParameters(text string) string {
	const deepest = 4
	for range deepest {
		text = placeholder.ReplaceAllStringFunc(text, func(found string) string {
			if parts := placeholder.FindStringSubmatch(found); parts[2] == "" {
				return cmp.Or(m.parameters[parts[1]], found)
			}
			return found
		})
	}
	return text
}

// resolve replaces the parameters and the variables that are known.
func (m *messenger) resolve(text string) string {
	return placeholder.ReplaceAllStringFunc(m.withParameters(text), func(found string) string {
		name := placeholder.FindStringSubmatch(found)[2]
		return cmp.Or(m.variable(name), m.parameters["env("+name+")"], found)
	})
}
