package processes

import (
	"maps"

	"golang.org/x/sys/unix"

	"pogod/internal/deployment"
	"pogod/server/config"
	"pogod/workers/daemons"
)

// Daemons returns the daemons of a configuration. It follows symbolic links now, so a daemon that crashes starts again
// from the release that serves, and not from one that a deployment has linked but not loaded.
func (p *Plan) Daemons(cfg *config.Config) (all []daemons.Spec) {
	for _, d := range cfg.Daemons {
		env := p.commandEnv(cfg)
		env["APP_BASE_PATH"] = deployment.RealPath(cfg.PHP.App)
		env["POGO_DAEMON"] = d.Name
		maps.Copy(env, d.Env)

		all = append(all, daemons.Spec{
			Name: d.Name, Args: p.shell(d.Command), Dir: deployment.RealPath(d.Directory), Env: assignments(env),
			StopSignal: unix.SignalNum("SIG" + d.StopSignal), StopTimeout: d.StopTimeout, StdinOpen: d.StdinOpen,
		})
	}
	return all
}
