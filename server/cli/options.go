package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/server/config"
)

// offline is a command that works on a data directory, and needs no running node.
type offline struct {
	*program
	options config.Options // its flags
	cfg     *config.Config // once it runs
}

// locally makes cmd such a command. It prints what run returns: as JSON with --json, and otherwise through text.
func locally[T any](l *offline, cmd *cobra.Command, run func(args []string) (T, error), text func(T) error) {
	dataFlags(cmd, &l.options)
	asJSON := cmd.Flags().Bool("json", false, "print a JSON document")

	cmd.RunE = func(_ *cobra.Command, args []string) (err error) {
		l.options = orDefault(l.options)
		if l.cfg, err = loadPart(l.options); err != nil {
			return err
		}

		doc, err := run(args)
		switch {
		case err != nil:
			return err
		case *asJSON:
			return l.print(doc)
		}
		return text(doc)
	}
}

// dataFlags are the flags of the commands that work on a node's data.
func dataFlags(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().StringVar(&o.File, "config", "", "configuration `file` (default pogod.toml, if there is one)")
	cmd.Flags().StringVar(&o.Data, "data", "", "`directory` for all stored data; overrides [node] data_dir")
	// These fail only for a flag that does not exist.
	_ = cmd.MarkFlagFilename("config", "toml")
	_ = cmd.MarkFlagDirname("data")
}

func appFlag(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().StringVar(&o.App, "app", "", "the application's `directory`; overrides [php] app")
	_ = cmd.MarkFlagDirname("app") // fails only for a flag that does not exist
}

// insecureFlag adds --insecure, for the commands that check whether [admin] listen is exposed.
func insecureFlag(cmd *cobra.Command, o *config.Options) {
	cmd.Flags().BoolVar(&o.Insecure, "insecure", false,
		"allow a public [admin] listen without TLS and tokens")
}

// orDefault chooses the default file if no file was named and the default one exists.
func orDefault(o config.Options) config.Options {
	if o.File == "" {
		if _, err := os.Stat(config.DefaultFile); !errors.Is(err, fs.ErrNotExist) {
			o.File = config.DefaultFile
		}
	}
	return o
}

func load(o config.Options) (*config.Config, error) {
	c, err := config.Load(o)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w: name a file that exists with --config, or leave it out to run without one", err)
	}
	return c, err
}

// loadPart is load for a command that only needs to find the node, and needs no secrets.
func loadPart(o config.Options) (*config.Config, error) {
	o.Unset, o.Insecure = true, true
	return load(o)
}

// openExisting locks the data directory of a stopped node. If there is none, the error begins with missing.
func (l *offline) openExisting(missing string) (*datadir.Dir, error) {
	if _, err := os.Stat(l.cfg.Node.DataDir); err != nil { // Open would create it
		return nil, fmt.Errorf("%s: %w: name its data directory with --data", missing, err)
	}
	return datadir.Open(l.cfg.Node.DataDir)
}

// serveCommand returns the command that starts the node with the same flags.
func (l *offline) serveCommand() string {
	return "pogod serve" + asFlag("config", l.options.File) + asFlag("data", l.options.Data)
}

// asFlag returns a flag quoted for a shell, with a leading space. It returns "" for an empty value.
func asFlag(name, value string) string {
	if value == "" {
		return ""
	}
	return " --" + name + " " + shellWord(value)
}

// shellWord quotes a value for a shell, if it needs that.
func shellWord(value string) string {
	const safe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:+,@%"
	if strings.Trim(value, safe) != "" {
		value = "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
	}
	return value
}
