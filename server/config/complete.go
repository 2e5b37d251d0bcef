package config

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
)

// complete fills in the values that depend on other values, and checks those that must fit together.
func (d *decoder) complete() error {
	c := d.cfg
	if err := d.completeBudgets(); err != nil {
		return err
	}
	d.completeDataDir()
	c.PHP.App = resolve(d.base, c.PHP.App)
	c.completeScripts(func(path string) string { return d.resolve(c.PHP.App, path) })
	c.declareQueues()
	_, c.Websocket.PendingChosen = d.sources[place{"[websocket]", 0, "max_pending_bytes"}]
	_, c.Websocket.VisitorBytesChosen = d.sources[place{"[websocket]", 0, "max_visitor_bytes"}]

	ofMachine := cmp.Or(d.completeSockets(), d.completeWeb(), d.completePageProcesses(), d.completeAddresses(),
		d.checkMemoryLimit(), d.checkFeatureLevel())
	ofSite := cmp.Or(d.checkDomains(), d.checkRules())
	c.noteOwnFiles()
	if d.options.draft { // the node's variables may give it other paths, addresses and sizes
		return unlessOfVariable(ofSite)
	}
	return cmp.Or(ofMachine, ofSite)
}

func (d *decoder) completeSockets() error {
	c := d.cfg
	c.Node.Socket = cmp.Or(c.Node.Socket, filepath.Join(c.Node.DataDir, "pogod.sock"))
	c.Admin.Socket = cmp.Or(c.Admin.Socket,
		c.Node.SocketBeside(strings.TrimSuffix(c.Node.Socket, ".sock")+"-admin.sock", 'A'))

	return cmp.Or(
		d.blame(checkSocket("[node] socket", c.Node.Socket), "[node] socket", "[node] data_dir"),
		d.blame(checkSocket("[admin] socket", c.Admin.Socket), "[admin] socket", "[node] socket"),
		d.blame(checkReach(c, c.Node.Socket, c.Node.Group, "pogod.sock"), "[node] socket", "[node] group"),
		d.blame(checkAdminSocket(c), "[admin] socket", "[admin] group"),
	)
}

func (d *decoder) completeWeb() error {
	w, app := &d.cfg.Web, d.cfg.PHP.App
	if d.cfg.Node.Mode == ModeDevelopment {
		w.AccessLog = cmp.Or(w.AccessLog, AccessLog)
	}
	w.AccessLog = cmp.Or(w.AccessLog, AccessOff)

	w.Root = resolve(app, w.Root)
	if err := checkWithin(app, w.Root); err != nil || w.Worker == "" {
		return d.blame(err, "[web] root")
	}
	w.Worker = resolve(app, w.Worker)
	return d.blame(checkWithin(app, w.Worker), "[web] worker")
}

func (d *decoder) completeAddresses() error {
	return cmp.Or(d.blame(checkExposed(&d.cfg.Admin), "[admin] listen"), d.checkApart(), d.checkEmptySecrets(),
		d.completeCluster())
}

// checkApart refuses a listener that has the address of an earlier one.
func (d *decoder) checkApart() error {
	c := d.cfg
	type listener struct {
		key, address string
		checked      bool
	}
	var listeners []listener
	for _, l := range c.Web.Listeners() {
		listeners = append(listeners, listener{l.Key, l.Address, true})
	}
	listeners = append(listeners, []listener{
		{"[admin] listen", c.Admin.Listen, true},
		{"[cluster] listen", c.Cluster.Listen, c.Cluster.Listen != defaultCluster}, // a single node does not listen
		{"[websocket] listen", c.Websocket.Listen, len(c.Websocket.Apps) > 0},      // nor does a hub without an app
	}...)

	for i, l := range listeners {
		for _, earlier := range listeners[:i] {
			if l.checked && l.address == earlier.address && !strings.HasSuffix(l.address, ":0") {
				err := fmt.Errorf("must not be %s, %s: give one of them another port", earlier.key, l.address)
				return d.blame(err, l.key)
			}
		}
	}
	return nil
}

func (d *decoder) checkMemoryLimit() error {
	if _, ok := d.cfg.PHP.Ini["memory_limit"]; ok && d.cfg.PHP.MemoryLimit != "" {
		return d.blame(errors.New("must not also be in [php] ini: remove one"), "[php] memory_limit")
	}
	return nil
}

func (d *decoder) checkFeatureLevel() error {
	if level := d.cfg.Node.FeatureLevel; level > 0 && level < command.Floor {
		return d.blame(fmt.Errorf("must be at least %d, because only the previous release can take the data back: "+
			"remove it", command.Floor), "[node] feature_level")
	}
	return nil
}

// completeScripts completes the workers, the pools, the schedules and the daemons. inApp makes their paths absolute.
func (c *Config) completeScripts(inApp func(string) string) {
	// Without a file, the scripts with the default names run if they exist.
	found := func(script string) bool {
		info, err := os.Stat(filepath.Join(c.PHP.App, script))
		return err == nil && info.Mode().IsRegular()
	}
	if c.File == "" && found(defaultScript) {
		setDefaults(appendNew(&c.Workers).keys())
	}
	if c.File == "" && found(defaultPoolScript) {
		setDefaults(appendNew(&c.Pools).keys())
	}

	for i := range c.Workers {
		c.Workers[i].complete(c, inApp)
	}
	for i := range c.Pools {
		c.Pools[i].complete(c, inApp)
	}
	for i := range c.Schedules {
		switch s := &c.Schedules[i]; {
		case s.Script != "":
			s.Script = inApp(s.Script)
		case s.Worker != "":
			s.Worker = inApp(s.Worker)
		}
	}
	for i := range c.Daemons {
		c.Daemons[i].Directory = inApp(c.Daemons[i].Directory)
	}
}

func (h *Host) complete(c *Config, inApp func(string) string) {
	h.Script = inApp(h.Script)
	if h.Processes == notSet {
		h.Processes = defaultProcesses
		if c.Node.Mode == ModeDevelopment {
			h.Processes = defaultProcessesDevelopment
		}
		h.Processes = defaultWithin(h.Processes, h.MaxProcesses)
	}
}

// declareQueues adds the queues that are named somewhere but have no table.
func (c *Config) declareQueues() {
	names := []string{c.Queue.Defaults.FailedTo}
	for _, q := range c.Queue.Declared {
		names = append(names, q.FailedTo)
	}
	names = slices.DeleteFunc(names, func(name string) bool { return name == "" })
	c.Queue.FailedTo = slices.Compact(slices.Sorted(slices.Values(names)))

	names = append(names, defaultName)
	for _, w := range c.Workers {
		names = append(names, slices.DeleteFunc(slices.Clone(w.Queues), queue.IsPattern)...)
	}
	for _, s := range c.Schedules {
		names = append(names, s.Queue)
	}
	if c.Websocket.HasWebhooks() {
		names = append(names, WebhookQueue)
	}
	if c.Notices.WebhookURL != "" {
		names = append(names, NoticeQueue)
	}

	for _, name := range names {
		if _, ok := c.Queue.Lookup(name); !ok && name != "" {
			c.Queue.declare(name)
		}
	}
	for i, q := range c.Queue.Declared {
		if IsOwnQueue(q.Name) {
			c.Queue.Declared[i].MaxPayloadBytes = max(q.MaxPayloadBytes, webhookBytes)
		}
	}
	slices.SortFunc(c.Queue.Declared, func(a, b Queue) int { return strings.Compare(a.Name, b.Name) })
}

// declare adds a queue with the default settings.
func (q *Queues) declare(name string) *Queue {
	one := appendNew(&q.Declared)
	*one = q.Defaults
	one.Name, one.Backoff = name, slices.Clone(one.Backoff)
	return one
}

// blame turns the result of a check into an error about keys[0], or nil. If the first key that is
// set comes from the file, the error points at its line.
func (d *decoder) blame(err error, keys ...string) error {
	if err == nil {
		return nil
	}

	var from source
	for _, key := range keys {
		header, name, _ := strings.Cut(key, " ")
		from = cmp.Or(from, d.sources[place{header, 0, name}])
	}
	if from.val == nil {
		return invalid("%s %v", keys[0], err)
	}
	return d.refuse(keys[0], from.val, err)
}
