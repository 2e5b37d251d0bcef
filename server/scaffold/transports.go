package scaffold

import (
	"cmp"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"pogod/internal/typed"
)

const (
	scheme       = "pogod://"
	defaultQueue = "default"
	dsnVariable  = "MESSENGER_TRANSPORT_DSN"
	packagesDir  = "config/packages"
)

// messenger is what can be read of Messenger's configuration without running PHP.
type messenger struct {
	transports []*transport // those that all environments have, in the order of the files
	failures   []string     // the names of those that are a failure transport in any environment
}

type transport struct {
	name    string
	DSN     string
	Failure string `yaml:"failure_transport"`
	Options struct {
		QueueName string `yaml:"queue_name"`
		Stream    string
	}
}

// framework is Symfony's key of that name.
type framework struct {
	Messenger struct {
		Failure    string `yaml:"failure_transport"`
		Transports yaml.Node
	}
}

var (
	assignment  = regexp.MustCompile(`(?m)^[ \t]*(?:export +)?(\w+)=["']?([^\s"']*)`)
	placeholder = regexp.MustCompile(`%env\((?:\w*:)*(\w+)\)%`)
)

// messengerQueues returns the queues for the worker, and those of failure transports. They are as they will be after
// the edits, which it adds to the plan.
func (p *Plan) messengerQueues() (served, parked []string) {
	m := p.messenger()
	variables, dsnFile := p.variables()
	switched := strings.HasPrefix(variables[dsnVariable], scheme)
	if !switched {
		variables[dsnVariable] = scheme + defaultQueue
	}

	usesVariable := false
	for _, t := range m.transports {
		usesVariable = usesVariable || strings.Contains(t.DSN, dsnVariable+")")
		list := &served
		if slices.Contains(m.failures, t.name) {
			list = &parked
		}

		switch queue := t.queue(variables); {
		case queue == "" || slices.Contains(*list, queue):
		case typed.CheckName(queue) != nil || strings.ContainsAny(queue, "%$&@,"):
			p.Notes = append(p.Notes, fmt.Sprintf("The queue of the transport %q cannot be read. "+
				"Check that its DSN is pogod://QUEUE, and that pogod.toml has that queue.", t.name))
		default:
			*list = append(*list, queue)
		}
	}

	if len(served) == 0 {
		served, usesVariable = []string{defaultQueue}, true
		p.Edits = append(p.Edits, "give Messenger this transport, if it lacks it: async: '%env("+dsnVariable+")%'")
	}
	if usesVariable && !switched {
		p.Edits = append(p.Edits, "set in "+dsnFile+": "+dsnVariable+"="+scheme+defaultQueue)
	}

	for _, queue := range parked {
		if i := slices.Index(served, queue); i >= 0 {
			served = slices.Delete(served, i, i+1)
			p.Notes = append(p.Notes, fmt.Sprintf("A failure transport shares the queue %q, so no worker may take it. "+
				`Give it the DSN pogod://failed, remove pogod.toml, and run "pogod init" again.`, queue))
		}
	}
	return served, parked
}

// variables returns what the .env files set, and the file that decides about dsnVariable.
func (p *Plan) variables() (all map[string]string, dsnFile string) {
	all, dsnFile = map[string]string{}, ".env"
	for _, file := range []string{".env", ".env.local"} {
		for _, line := range assignment.FindAllStringSubmatch(p.read(file), -1) {
			if all[line[1]] = line[2]; line[1] == dsnVariable {
				dsnFile = file
			}
		}
	}
	return all, dsnFile
}

// queue returns the queue as the bundle chooses it, or "" if the transport is not pogod's.
func (t *transport) queue(variables map[string]string) string {
	resolve := func(text string) string {
		return placeholder.ReplaceAllStringFunc(text, func(found string) string {
			return cmp.Or(variables[placeholder.FindStringSubmatch(found)[1]], found)
		})
	}

	rest, ours := strings.CutPrefix(resolve(t.DSN), scheme)
	if !ours {
		return ""
	}
	name, options, _ := strings.Cut(rest, "?")
	query, err := url.ParseQuery(options)
	if err != nil { // it has a parameter of the container
		return rest
	}
	return resolve(cmp.Or(query.Get("queue_name"), t.Options.QueueName, query.Get("stream"), t.Options.Stream,
		strings.TrimRight(name, "/"), defaultQueue))
}

// messenger reads the YAML files. Symfony reports those that are broken.
func (p *Plan) messenger() (m messenger) {
	common, _ := fs.Glob(os.DirFS(p.Dir), packagesDir+"/*.y*ml") // the patterns are valid
	ofOneEnvironment, _ := fs.Glob(os.DirFS(p.Dir), packagesDir+"/*/*.y*ml")

	var elsewhere messenger
	for _, file := range slices.Concat(common, ofOneEnvironment) {
		var doc struct {
			Framework framework
			When      map[string]struct{ Framework framework } `yaml:",inline"`
		}
		_ = yaml.Unmarshal([]byte(p.read(file)), &doc) // keys of another form are left out

		if path.Dir(file) == packagesDir {
			m.add(&doc.Framework)
		} else {
			elsewhere.add(&doc.Framework)
		}
		for _, when := range doc.When {
			elsewhere.add(&when.Framework)
		}
	}

	m.failures = append(m.failures, elsewhere.failures...)
	return m
}

// add lays a configuration over the earlier ones.
func (m *messenger) add(f *framework) {
	m.failures = append(m.failures, f.Messenger.Failure)
	if f.Messenger.Transports.Kind != yaml.MappingNode {
		return
	}

	for pair := range slices.Chunk(f.Messenger.Transports.Content, 2) {
		name, settings := pair[0].Value, pair[1]
		i := slices.IndexFunc(m.transports, func(t *transport) bool { return t.name == name })
		if i < 0 {
			i, m.transports = len(m.transports), append(m.transports, &transport{name: name})
		}

		t := m.transports[i]
		if settings.Decode(&t.DSN) != nil {
			_ = settings.Decode(t) // keys of another form are left out
		}
		m.failures = append(m.failures, t.Failure)
	}
}
