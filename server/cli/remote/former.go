package remote

import (
	"errors"
	"io/fs"
	"net"
	"os"

	"github.com/spf13/cobra"

	"pogod/server/cli/local"
	"pogod/server/config"
)

// atDefaultAddress returns the node at the default of [admin] listen, which commands have always asked when
// nothing else named one. It returns nil if a flag, a variable or a file here names a node, or if nothing listens.
func (e *Endpoint) atDefaultAddress(cmd *cobra.Command) *Target {
	token, err := e.bearer(cmd)
	if err != nil || e.of.File != "" || e.of.Data != "" || os.Getenv("POGOD_DATA_DIR") != "" {
		return nil
	}

	// A user with a token has never needed to read the node's file. But an instance is never at that address.
	file := local.OrMachine(e.of).File
	if file != "" && (token == "" || !isForbidden(file) || local.InstanceOfFile(file) != "") {
		return nil
	}
	c, err := local.LoadPart(config.Options{})
	if err != nil {
		return nil
	}
	if _, err := os.Stat(c.Node.DataDir); err == nil {
		return nil
	}

	t, err := e.Local(cmd, c.Admin)
	if err != nil || !listens(t.Host) {
		return nil
	}
	t.token = token
	return t
}

func isForbidden(file string) bool {
	_, err := os.ReadFile(file)
	return errors.Is(err, fs.ErrPermission)
}

func listens(address string) bool {
	c, err := net.DialTimeout("tcp", address, ShortTimeout)
	if err == nil {
		_ = c.Close() // nothing was sent
	}
	return err == nil
}
