package local

import (
	"fmt"
	"net"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"pogod/server/config"
)

// Instance is the name of a node that pogod@.service runs for one application. Its group and all its paths follow
// from that name. phpext/ext/instance.c and php/src/Http/Instances.php find an instance by the same rule.
type Instance string

// InstanceRoot is the directory that the paths of instances start at. Tests replace it.
var InstanceRoot = "/"

const (
	userPrefix = "pogod-"
	fileSuffix = ".toml"
	linkSuffix = ".app"
)

// InstancesDir has the configuration of each instance, and the link to its application.
func InstancesDir() string { return filepath.Join(InstanceRoot, "etc/pogod/instances") }

// Group names the group whose members may push to the instance.
func (i Instance) Group() string { return userPrefix + string(i) }

// User names the user that is made for an instance which is given no other. ServiceOf says who runs it.
func (i Instance) User() string { return userPrefix + string(i) }

// Unit names the instance's service.
func (i Instance) Unit() string { return "pogod@" + string(i) }

// UserDropIn is the part of the unit that lets an existing user run the instance. The override.conf of
// "systemctl edit" comes after it by name, and so wins.
func (i Instance) UserDropIn() string {
	return filepath.Join(InstanceRoot, "etc/systemd/system", i.Unit()+".service.d", "instance-user.conf")
}

// File is the instance's configuration.
func (i Instance) File() string { return filepath.Join(InstancesDir(), string(i)+fileSuffix) }

// Link leads to the directory of the instance's application. Unlike File, every user can read it.
func (i Instance) Link() string { return filepath.Join(InstancesDir(), string(i)+linkSuffix) }

// Socket is where PHP looks for the instance, without reading File.
func (i Instance) Socket() string { return filepath.Join(InstanceRoot, "run", i.User(), "pogod.sock") }

// DataDir is the directory that systemd makes for the instance's data.
func (i Instance) DataDir() string { return filepath.Join(InstanceRoot, "var/lib", i.User()) }

// BackupDir is where the schedule of a new instance puts its backups.
func (i Instance) BackupDir() string { return filepath.Join(InstanceRoot, "var/backups", i.User()) }

// Instances returns the instances of this machine.
func Instances() (all []Instance) {
	entries, _ := os.ReadDir(InstancesDir()) // most machines have none
	for _, entry := range entries {
		if name, ok := strings.CutSuffix(entry.Name(), linkSuffix); ok && entry.Name()[0] != '.' {
			all = append(all, Instance(name))
		}
	}
	return all
}

// InstanceAt returns the instance whose application has a path, or "". Of two, the inner one counts. The path has no
// symbolic links.
func InstanceAt(path string) (found Instance) {
	deepest := 0
	for _, i := range Instances() {
		app, err := filepath.EvalSymlinks(i.Link())
		if err == nil && len(app) > deepest && strings.HasPrefix(path+"/", app+"/") {
			found, deepest = i, len(app)
		}
	}
	return found
}

// InstanceHere returns the instance whose application has the working directory, or "".
func InstanceHere() Instance {
	here, err := syscall.Getwd() // unlike $PWD, this has no links, and needs no right to the directory
	if err != nil {
		return ""
	}
	return InstanceAt(here)
}

// instanceOfUser returns the instance whose own user runs this process, or "". A user such as www-data stands for
// no instance, because it may run other applications too.
func instanceOfUser() Instance {
	for _, i := range Instances() {
		if u, err := user.Lookup(i.User()); err == nil && u.Uid == strconv.Itoa(os.Geteuid()) {
			return i
		}
	}
	return ""
}

// InstanceOfFile returns the instance whose configuration this is, or "".
func InstanceOfFile(file string) Instance {
	file, _ = filepath.Abs(file) // without a working directory, it is no instance's
	if i := Instance(strings.TrimSuffix(filepath.Base(file), fileSuffix)); i.File() == file {
		return i
	}
	return ""
}

// InstanceOfSocket returns the instance in whose runtime directory a socket is, or "".
func InstanceOfSocket(socket string) Instance {
	dir := filepath.Dir(socket)
	if i := Instance(strings.TrimPrefix(filepath.Base(dir), userPrefix)); filepath.Dir(i.Socket()) == dir {
		return i
	}
	return ""
}

// defaultPorts are those of a node whose configuration names none.
var defaultPorts = []string{"8080", "8081", "8082", "8083"}

// CheckInstance refuses a configuration with which an instance could be taken for another node, or be changed by the
// user of another. It accepts every configuration that is no instance's.
func CheckInstance(c *config.Config) error {
	i := InstanceOfFile(c.File)
	switch {
	case i == "":
		return nil
	case c.Node.Socket != i.Socket():
		return fmt.Errorf("%s: [node] socket must be %q, where PHP looks for this instance", c.File, i.Socket())
	case c.Node.Mode == config.ModeDevelopment && len(c.Admin.Tokens) == 0:
		return fmt.Errorf(`%s: in development mode without a token, every user of this machine could change this `+
			`instance: remove [node] mode, or add a token from "pogod admin token"`, c.File)
	}

	listeners := append(c.Web.Listeners(), config.Listener{Key: "[admin] listen", Address: c.Admin.Listen})
	if len(c.Websocket.Apps) > 0 {
		listeners = append(listeners, config.Listener{Key: "[websocket] listen", Address: c.Websocket.Listen})
	}
	for _, l := range listeners {
		if _, port, _ := net.SplitHostPort(l.Address); slices.Contains(defaultPorts, port) {
			return fmt.Errorf("%s: %s is %s, but the default ports %s to %s belong to the machine's node: "+
				"set it to a port that only this instance uses",
				c.File, l.Key, l.Address, defaultPorts[0], defaultPorts[len(defaultPorts)-1])
		}
	}
	return nil
}

// Service is a node that systemd runs: the machine's, or an instance.
type Service struct{ User, Socket string }

// ServiceOf returns the service whose configuration this is. It needs no right to read the file. For any other file,
// ok is false, and s is the machine's service.
func ServiceOf(file string) (s Service, ok bool) {
	if i := InstanceOfFile(file); i != "" {
		return Service{serviceUser(i.User()), i.Socket()}, true
	}
	return Service{serviceUser("pogod"), MachineSocket}, file == MachineFile
}

// serviceUser returns who runs a service in place of its usual user. The service's state directory has that user's
// name, and at each start systemd gives it to the user of the unit.
func serviceUser(usual string) string {
	if state := filepath.Join(InstanceRoot, "var/lib", usual); Exists(state) {
		return OwnerOf(state)
	}
	return usual
}
