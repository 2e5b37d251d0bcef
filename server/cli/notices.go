package cli

import (
	"github.com/spf13/cobra"

	"pogod/server/cli/console"
	"pogod/server/config"
	"pogod/server/notices"
)

func noticesCommand(con *console.Console) *cobra.Command {
	return console.Group(&cobra.Command{
		Use:   "notices",
		Short: "Try the webhook for notices",
		Long: `The cluster posts a notice to [notices] webhook_url when jobs wait for long, when many
fail, or when a schedule fails or misses a slot. It posts another when that is over.`,
		Example: "  pogod notices test",
	}, noticesTestCommand(con))
}

func noticesTestCommand(con *console.Console) *cobra.Command {
	var o config.Options
	cmd := &cobra.Command{
		Use:   "test [FILE]",
		Short: "Post one notice to the webhook",
		Long: `test reads the configuration as "pogod config check" does, and posts a notice of the kind
"test" from this machine. It needs no running node. It exits with 1 unless the receiver
answers 2xx.`,
		Example: `  pogod notices test
  pogod notices test /etc/pogod/pogod.toml`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := config.Load(named(o, args))
			if err != nil {
				return noSuchFile(err)
			}
			if err := notices.Try(cmd.Context(), &c.Notices, con.Now()); err != nil {
				return err
			}
			return con.Printf("the receiver has accepted the notice\n")
		},
	}
	configFlags(cmd, &o)
	return cmd
}
