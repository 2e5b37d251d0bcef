package config

import (
	"path/filepath"
	"slices"
)

// noteOwnFiles completes Web.OwnFiles, which has the files of secrets since they were read.
func (c *Config) noteOwnFiles() {
	w := &c.Web
	all := append(slices.Clone(w.OwnFiles),
		c.File, c.Node.Include, c.Node.DataDir, w.AccessLog, w.Worker, w.HTTPS.Roots,
		w.TLS.Cert, w.TLS.Key, c.Admin.TLS.Cert, c.Admin.TLS.Key, c.Websocket.TLS.Cert, c.Websocket.TLS.Key)
	addLog := func(ini map[string]string) {
		if log := ini["error_log"]; log != "" && log != "syslog" {
			all = append(all, resolve(c.PHP.App, log))
		}
	}

	addLog(c.PHP.Ini)
	for _, r := range w.Rules {
		all = append(all, r.Auth)
	}
	for _, worker := range c.Workers {
		all = append(all, worker.Script)
		addLog(worker.Ini)
	}
	for _, pool := range c.Pools {
		all = append(all, pool.Script)
		addLog(pool.Ini)
	}
	for _, s := range c.Schedules {
		all = append(all, s.Script, s.Worker)
	}

	all = slices.DeleteFunc(all, func(path string) bool { return !filepath.IsAbs(path) }) // unset, or a word such as "off"
	slices.Sort(all)
	w.OwnFiles = slices.Compact(all)
}
