package local

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"pogod/server/config"
)

// Tests replace these.
var (
	// MachineFile is the configuration of the machine's node. Commands use it if they run outside a
	// node's directory.
	MachineFile = "/etc/pogod/pogod.toml"
	// MachineSocket is where PHP looks for that node, without reading the file.
	MachineSocket = "/run/pogod/pogod.sock"
)

// OrMachine chooses the configuration file if none was named. That of the application's instance comes first, since a
// pogod.toml in a release may be meant for any node. Next is the file in the working directory. Last is that of a
// service, unless a flag, a variable or a data directory here points to another node. A working directory that this
// user cannot read, as after "sudo -u", counts as empty.
func OrMachine(o config.Options) config.Options {
	here := InstanceHere()
	switch {
	case o.File != "":
	case o.Data == "" && here != "":
		o.File = here.File()
	case Exists(config.DefaultFile):
		o.File = config.DefaultFile
	case o.Data == "" && os.Getenv("POGOD_DATA_DIR") == "" && !hasDataHere():
		o.File = serviceFile()
	}
	return o
}

func hasDataHere() bool {
	here, err := os.Getwd()
	return err == nil && Exists(config.DefaultDataDir(here))
}

// serviceFile returns the configuration of this user's instance, or else MachineFile, or "" if there is none.
func serviceFile() string {
	if i := instanceOfUser(); i != "" {
		return i.File()
	}
	if Exists(MachineFile) {
		return MachineFile
	}
	return ""
}

// Exists reports whether this user can see a file or directory.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// OrDefault chooses the default file if no file was named and the default one exists.
func OrDefault(o config.Options) config.Options {
	if o.File == "" {
		if _, err := os.Stat(config.DefaultFile); !errors.Is(err, fs.ErrNotExist) {
			o.File = config.DefaultFile
		}
	}
	return o
}

// Load reads a configuration, and gives advice if its file is missing.
func Load(o config.Options) (*config.Config, error) {
	c, err := config.Load(o)
	return c, AdviseOnMissingFile(err)
}

// AdviseOnMissingFile adds advice to the error for a configuration file that does not exist.
func AdviseOnMissingFile(err error) error {
	if errors.Is(err, fs.ErrNotExist) && !errors.Is(err, config.ErrInvalid) {
		return fmt.Errorf("%w: name a file that exists with --config, or leave it out to run without one", err)
	}
	return err
}

// LoadPart is Load for a command that only needs to find the node, and needs no secrets.
func LoadPart(o config.Options) (*config.Config, error) {
	o.Unset, o.Insecure = true, true
	return Load(o)
}

// OwnerOf names the owner of a file, or of the nearest parent directory that this user can see. It
// returns "" if there is none.
func OwnerOf(path string) string {
	for ; path != "/" && path != "."; path = filepath.Dir(path) {
		var st syscall.Stat_t
		if syscall.Stat(path, &st) != nil {
			continue
		}
		id := strconv.FormatUint(uint64(st.Uid), 10)
		if u, err := user.LookupId(id); err == nil {
			return u.Username
		}
		return "#" + id
	}
	return ""
}
