package processes

import (
	"slices"

	"pogod/internal/link"
	"pogod/server/config"
)

// The commands of schedules and of daemons start in the same way.

// shell returns the program and the arguments that run a line of the configuration.
func (p *Plan) shell(command string) []string {
	line := p.PogodFunction + command
	if !p.HasPHP {
		return []string{"/bin/sh", "-c", line}
	}

	const ownPHP = `_php0=$1 _php1=$2; shift 2; php() { "$_php0" "$_php1" "$@"; }; `
	return []string{"/bin/sh", "-c", ownPHP + line, "sh", p.PHP[0], p.PHP[1]}
}

// commandEnv returns the variables that every command gets. Frameworks start subprocesses with PHP_BINARY, and these
// need the queue functions too.
func (p *Plan) commandEnv(cfg *config.Config) map[string]string {
	env := map[string]string{"APP_BASE_PATH": cfg.PHP.App, "POGOD_SOCKET": cfg.Node.Socket}
	env[config.AdminOfRunEnv], env[link.NodeEnv] = cfg.Admin.Socket, p.NodeID
	if p.Launcher != "" {
		env["PHP_BINARY"] = p.Launcher
	}
	return env
}

// assignments returns variables as NAME=VALUE.
func assignments(env map[string]string) (all []string) {
	for name, value := range env {
		all = append(all, name+"="+value)
	}
	slices.Sort(all)
	return all
}
