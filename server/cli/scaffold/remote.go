package scaffold

import (
	_ "embed"
	"fmt"

	"pogod/server/config"
)

// remoteConfiguration is a format, with places for the admin address and the hash of a token.
//
//go:embed files/remote.toml
var remoteConfiguration string

// LookForRemote makes the plan for a node that runs no PHP, and serves remote workers at the address admin. It changes
// nothing. The node often runs far from the application, so the plan is the same whatever the directory holds.
func LookForRemote(dir, admin, tokenHash string) (*Plan, error) {
	p, err := newPlan(dir)
	if err != nil {
		return nil, err
	}

	p.Kind = Remote
	text := fmt.Sprintf(remoteConfiguration, config.TOML(admin), config.TOML(tokenHash))
	p.create(config.DefaultFile, text+backupSchedule)
	return p, nil
}
