package cli

import (
	"errors"
	"io/fs"
	"net"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"pogod/internal/typed"
	"pogod/server/config"
)

// This file has the command lines of earlier releases that no help describes. They keep working.

// atDefaultAddress returns the node at the default of [admin] listen, which commands have always asked when
// nothing else named one. It returns nil if a flag, a variable or a file here names a node, or if nothing listens.
func (e *endpoint) atDefaultAddress(cmd *cobra.Command) *target {
	token, err := e.bearer(cmd)
	if err != nil || e.of.File != "" || e.of.Data != "" || os.Getenv("POGOD_DATA_DIR") != "" {
		return nil
	}

	// A user with a token has never needed to read the node's file.
	if file := meant(e.of).File; file != "" && (token == "" || !isForbidden(file)) {
		return nil
	}
	c, err := loadPart(config.Options{})
	if err != nil {
		return nil
	}
	if _, err := os.Stat(c.Node.DataDir); err == nil {
		return nil
	}

	t, err := e.local(cmd, c.Admin)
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
	c, err := net.DialTimeout("tcp", address, askTimeout)
	if err == nil {
		_ = c.Close() // nothing was sent
	}
	return err == nil
}

// retryErrorFlag is --error of "queue retry", where an empty text has always meant all jobs.
type retryErrorFlag struct{ *onceFlag }

func (f retryErrorFlag) Set(text string) error {
	if text == "" && *f.onceFlag == "" {
		return nil
	}
	return f.onceFlag.Set(text)
}

// octalFlags has the flags, by command, that have always read "010" as eight. Later flags refuse it.
var octalFlags = map[string][]string{
	"pogod queue push":   {"priority", "max-attempts", "max-crashes"},
	"pogod queue peek":   {"limit"},
	"pogod queue failed": {"limit"},
	"pogod cron next":    {"limit"},
}

// octalOrInteger is typed.Integer, except that a leading zero means octal.
func octalOrInteger(text string) (int64, error) {
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		return n, nil
	}
	return typed.Integer(text)
}
