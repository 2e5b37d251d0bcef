package cli

import (
	"cmp"
	"fmt"

	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/scaffold"
	"pogod/server/config"
)

// prepareRemote writes the configuration of a node for remote workers, and shows their token.
func prepareRemote(con *console.Console, given, dir string, c *config.Config, o initOptions) error {
	admin := cmp.Or(insteadOf(c.Admin.Listen), c.Admin.Listen)
	token, hash := api.NewToken()
	plan, err := scaffold.LookForRemote(dir, admin, hash)
	if err != nil {
		return err
	}
	if plan.Has(config.DefaultFile) {
		return fmt.Errorf(`nothing was written, because %s has a %s: any node serves remote workers, `+
			`and "pogod admin token workers --role app" makes a token for them`, dir, config.DefaultFile)
	}

	if !o.dryRun {
		plan.Notes = append(plan.Notes, fmt.Sprintf(`Give these variables to the application and to its workers. `+
			"The token is not shown again.\n  POGOD_URL=http://%s\n  POGOD_TOKEN=%s", admin, token))
	}
	return carryOut(con, plan, given, o, remoteSteps)
}

var remoteSteps = []string{
	"pogod serve",
	"# then, in an application that has the package pogod/pogod:",
	"#   Laravel, with QUEUE_CONNECTION=pogod:",
	"#     pogod work -- php artisan queue:work",
	"#   Symfony, with MESSENGER_TRANSPORT_DSN=pogod://default:",
	"#     pogod work -- php bin/console messenger:consume async",
	`# "pogod work" scales and restarts the workers. They also run without it.`,
}
