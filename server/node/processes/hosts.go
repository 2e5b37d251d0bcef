package processes

import (
	"maps"
	"path/filepath"
	"strconv"
	"strings"

	"pogod/internal/link"
	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/workers/hosts"
)

// The parents of PHP hosts. There are two because PHP settings belong to a parent, and because a
// long job must not block the opcache of pages.
const (
	pagesParent = "pages"
	jobsParent  = "jobs"
)

// Sets says which PHP hosts a configuration wants.
func (p *Plan) Sets(cfg *config.Config) []hosts.Set {
	host := link.HostSpec{Socket: cfg.Node.Socket, Node: p.NodeID, App: cfg.PHP.App}
	all := p.pageSets(cfg, host)

	jobIni := ini(cfg, map[string]string{"max_execution_time": "0"})
	add := func(name string, size, most int, w link.WorkerSpec) {
		if size == 0 {
			return // its processes run outside pogod
		}
		spec := host
		spec.Name, spec.Job = name, &w
		if w.Dispatch { // the node itself logs slow jobs
			spec.Slow = cfg.PHP.SlowJob
		}
		all = append(all, hosts.Set{
			Spec: spec, Size: size, Parent: jobsParent, Ini: jobIni, Max: most, IdleFor: cfg.PHP.IdleTimeout,
		})
	}

	for _, w := range cfg.Workers {
		spec := workerSpec(w.Host)
		spec.Env = map[string]string{
			"POGO_QUEUES": strings.Join(w.Queues, ","), "POGO_MAX_JOBS": strconv.Itoa(w.MaxJobs),
		}
		maps.Copy(spec.Env, w.Env)
		add("worker/"+w.Name, w.Processes, w.MaxProcesses, spec)
		if w.Processes > 0 {
			set := &all[len(all)-1]
			set.Budget, set.BudgetSize, set.HangAfter = w.Budget, cfg.Budgets.Of(w.Budget), cfg.PHP.HangTimeout
		}
	}
	for _, s := range cfg.Schedules {
		if s.Worker != "" && !p.leavesToVoters(&s) {
			add(definitions.RunQueue(&s), s.Processes, s.Most(), link.WorkerSpec{
				Name: definitions.RunQueue(&s), Script: s.Worker, Env: p.runEnv(cfg, &s),
			})
		}
	}
	for _, pool := range cfg.Pools {
		spec := workerSpec(pool.Host)
		spec.Dispatch = true
		add("pool/"+pool.Name, pool.Processes, pool.MaxProcesses, spec)
	}
	return all
}

// pageSets returns the HTTP process and the PHP hosts of pages, or nothing if the node serves no pages.
func (p *Plan) pageSets(cfg *config.Config, host link.HostSpec) []hosts.Set {
	if !cfg.Web.Enabled {
		return nil
	}

	web, pages := host, host
	web.Name, pages.Name = "web", "pages"
	web.Web = p.frontSpec(cfg)
	pages.Slow = cfg.PHP.SlowPage
	pages.PageTime = link.PageTime{
		Timeout: cfg.Web.Timeout, Yields: !cfg.Web.TimeoutChosen, CoversFinish: !cfg.Web.FinishChosen,
	}
	pages.Pages = &link.PagesSpec{
		Root: cfg.Web.Root, Index: cfg.Web.Index, Worker: cfg.Web.Worker,
		FinishSeconds: cfg.Web.FinishTimeout.Seconds(), Env: cfg.Web.Env,
	}

	return []hosts.Set{
		{Spec: web, Size: 1, Listener: p.Web},
		{
			Spec: pages, Size: cfg.Web.Processes, Parent: pagesParent, Ini: ini(cfg, pageIni(cfg)),
			Listener: p.Pages, Max: cfg.Web.MaxProcesses, IdleFor: cfg.PHP.IdleTimeout,
		},
	}
}

// frontSpec is what the front is told of a configuration.
func (p *Plan) frontSpec(cfg *config.Config) *link.WebSpec {
	s := cfg.Web.Spec()
	s.Pages = PagesSocket(cfg)
	s.Hub = p.Hub
	s.BufferBytes = p.BufferBytes
	s.Tallies = true
	s.AccessLog = accessLog(cfg.Web)
	s.Development = cfg.Node.Mode == config.ModeDevelopment
	s.TrustedProxies, s.ForwardedPrefix = cfg.Web.Proxies(), cfg.Web.ForwardedPrefix
	s.PrefixHint = !cfg.Web.PrefixChosen
	s.Cert, s.Key = cfg.Web.TLS.Cert, cfg.Web.TLS.Key
	s.Domains, s.DomainsDir = cfg.Web.HTTPS.Domains, DomainsDir(cfg)
	s.Compress = cfg.Web.Compress
	s.AccelRedirect = cfg.Web.AccelRedirect
	s.MaxVisitorBytes = cfg.Web.MaxVisitorBytes
	s.FinishSeconds = cfg.Web.FinishTimeout.Seconds()
	return s
}

// PagesSocket is the path of the socket for pages, next to the node's own socket.
func PagesSocket(cfg *config.Config) string { return cfg.Node.SocketBeside(cfg.Node.Socket+".w", 'W') }

// domainsFile is the folder in the data directory from which the front reads the certificates of [web] domains.
const domainsFile = "https"

// DomainsDir is the path of that folder.
func DomainsDir(cfg *config.Config) string { return filepath.Join(cfg.Node.DataDir, domainsFile) }

// accessLog returns where the HTTP process logs requests.
func accessLog(w config.Web) string {
	switch w.AccessLog {
	case config.AccessOff:
		return ""
	case config.AccessLog:
		return link.AccessToNode
	}
	return w.AccessLog
}

// pageIni returns pogod's defaults that apply only to pages. Errors go to the log, and in
// development also to the page.
func pageIni(cfg *config.Config) map[string]string {
	own := map[string]string{"log_errors": "1", "display_errors": "0"}
	if cfg.Node.Mode == config.ModeDevelopment {
		own["display_errors"] = "1"
	}
	return own
}

// ini returns the settings that override php.ini in a parent: pogod's defaults, then own, then the
// configuration. Later ones win.
func ini(cfg *config.Config, own map[string]string) map[string]string {
	all := map[string]string{
		"opcache.force_restart_timeout": "2147483647", // it would kill long scripts
	}
	maps.Copy(all, own)
	if cfg.PHP.MemoryLimit != "" {
		all["memory_limit"] = cfg.PHP.MemoryLimit
	}
	if cfg.PHP.ExtensionDir != "" {
		all["extension_dir"] = cfg.PHP.ExtensionDir
	}
	maps.Copy(all, cfg.PHP.Ini)
	return all
}

// workerSpec describes the script of a worker or a pool, and the settings that override its parent's.
func workerSpec(h config.Host) link.WorkerSpec {
	spec := link.WorkerSpec{Name: h.Name, Script: h.Script, Env: h.Env, Ini: map[string]string{}}
	maps.Copy(spec.Ini, h.Ini)
	if h.MemoryLimit != "" {
		spec.Ini["memory_limit"] = h.MemoryLimit
	}
	return spec
}
