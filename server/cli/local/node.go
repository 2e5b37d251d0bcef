// Package local finds the configuration that a command means, and makes commands that need no running node.
package local

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/server/cli/console"
	"pogod/server/cli/view"
	"pogod/server/config"
)

// Node is the node of this machine, as its files show it. It need not run.
type Node struct {
	*console.Console
	Options config.Options // from the command's flags
	Config  *config.Config // once the command runs
}

// Command makes cmd a command that works on the files of a node. It prints what run returns: as JSON with --json,
// and otherwise through text.
func Command[T any](
	l *Node, cmd *cobra.Command, run func(l *Node, args []string) (T, error), text func(*Node, T) error,
) {
	DataFlags(cmd, &l.Options)
	asJSON := cmd.Flags().Bool("json", false, "print a JSON document")

	cmd.RunE = func(_ *cobra.Command, args []string) (err error) {
		l.Options = OrDefault(l.Options)
		if l.Config, err = LoadPart(l.Options); err != nil {
			return err
		}

		doc, err := run(l, args)
		switch {
		case err != nil:
			return err
		case *asJSON:
			return l.PrintJSON(doc)
		}
		return text(l, doc)
	}
}

// DataFlags are the flags of the commands that work on a node's data.
func DataFlags(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().StringVar(&o.File, "config", "", "configuration `file` (default pogod.toml, if there is one)")
	cmd.Flags().StringVar(&o.Data, "data", "", "`directory` for all stored data; overrides [node] data_dir")
	// These fail only for a flag that does not exist.
	_ = cmd.MarkFlagFilename("config", "toml")
	_ = cmd.MarkFlagDirname("data")
}

// AppFlag adds --app.
func AppFlag(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().StringVar(&o.App, "app", "", "the application's `directory`; overrides [php] app")
	_ = cmd.MarkFlagDirname("app") // fails only for a flag that does not exist
}

// InsecureFlag adds --insecure, for the commands that check whether [admin] listen is exposed.
func InsecureFlag(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().BoolVar(&o.Insecure, "insecure", false,
		"allow a public [admin] listen without TLS and tokens")
}

// OpenExisting locks the data directory of a stopped node. If there is none, the error begins with missing.
func (l *Node) OpenExisting(missing string) (*datadir.Dir, error) {
	if _, err := os.Stat(l.Config.Node.DataDir); err != nil { // Open would create it
		return nil, fmt.Errorf("%s: %w: name its data directory with --data", missing, err)
	}
	return datadir.Open(l.Config.Node.DataDir)
}

// OpenOrCreate locks the data directory of a stopped node, or of a new one.
func (l *Node) OpenOrCreate() (*datadir.Dir, error) {
	if err := l.Config.CheckNewDataDir(); err != nil {
		return nil, err
	}
	return datadir.Open(l.Config.Node.DataDir)
}

// ServeCommand returns the command that starts the node with the same flags.
func (l *Node) ServeCommand() string {
	return "pogod serve" + view.AsFlag("config", l.Options.File) + view.AsFlag("data", l.Options.Data)
}

// ErrDryRun stops a dry run before it changes anything.
var ErrDryRun = errors.New("nothing was changed")
