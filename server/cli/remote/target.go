package remote

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"pogod/internal/parse"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// Which node a command asks, and how.

// The variables that stand for flags.
const (
	AdminEnv     = "POGOD_ADMIN"
	caEnv        = "POGOD_ADMIN_CA"
	tokenEnv     = "POGOD_TOKEN"
	tokenFileEnv = "POGOD_TOKEN_FILE"
)

// urlEnv names the nodes of an application. Commands do not follow it: scripts that have it rely on their own node.
const urlEnv = "POGOD_URL"

const exampleAdmin = "http://127.0.0.1:8082"

// Endpoint holds the flags that say which node to ask, and with which token.
type Endpoint struct {
	admin, ca, token, tokenFile string
	of                          config.Options // File and Data
}

// Target is the endpoint to ask.
type Target struct {
	*url.URL
	Socket string      // the node's unix socket; "": URL says where
	public *Target     // the TCP address that shows the status to everyone; nil: none
	app    *Target     // [node] socket, for a user who may not use this one; nil: none
	isApp  bool        // this is [node] socket
	direct bool        // no proxy of the environment is used
	token  string      // "": none
	tls    *tls.Config // nil: the system's defaults
}

// String names the target in a message.
func (t *Target) String() string { return cmp.Or(t.Socket, t.URL.String()) }

// AddFlags adds the flags to a command.
func (e *Endpoint) AddFlags(cmd *cobra.Command) {
	local.DataFlags(cmd, &e.of)
	cmd.Flags().StringVar(&e.admin, "admin", "",
		"`URL` or socket; overrides --config, --data (default $"+AdminEnv+")")
	cmd.Flags().StringVar(&e.ca, "admin-ca", "",
		"PEM `file` of the node's TLS authority (default $"+caEnv+")")
	cmd.Flags().StringVar(&e.tokenFile, "token-file", "",
		"token `file`, for [admin] listen (default $"+tokenFileEnv+")")
	cmd.Flags().StringVar(&e.token, "token", "",
		"the `token`; other users may see it (default $"+tokenEnv+")")
	for _, flag := range []string{"admin-ca", "token-file"} {
		_ = cmd.MarkFlagFilename(flag) // fails only for a flag that does not exist
	}
}

// Target returns the target: the given address, or else the node that "pogod serve" would run with the
// same flags.
func (e *Endpoint) Target(cmd *cobra.Command) (*Target, error) {
	address, from := os.Getenv(AdminEnv), "the environment's "+AdminEnv
	switch {
	case cmd.Flags().Changed("admin"):
		address, from = e.admin, "--admin"
	case address == "" || e.of.File != "" || e.of.Data != "":
		return e.configured(cmd)
	default:
		if err := checkOwn(address); err != nil {
			return nil, err
		}
	}
	if path := strings.TrimPrefix(address, "unix:"); filepath.IsAbs(path) || isSocket(path) {
		return overSocket(path), nil
	}

	authority, err := e.authority(cmd)
	if err != nil {
		return nil, err
	}
	if authority != nil && !strings.Contains(address, "://") {
		address = "https://" + address
	}
	u, err := AdminURL(address)
	if err != nil {
		return nil, console.Usage("%s %v", from, err)
	}

	t := &Target{URL: u, tls: authority}
	t.token, err = e.bearer(cmd)
	return t, err
}

// Warnings says that a command ignores urlEnv, unless the user has chosen its target, or the variable names that too.
func (e *Endpoint) Warnings(t *Target) []string {
	urls := strings.TrimSpace(os.Getenv(urlEnv))
	isChosen := cmp.Or(e.admin, e.of.File, e.of.Data, os.Getenv(AdminEnv)) != ""
	if urls == "" || isChosen || slices.ContainsFunc(strings.Split(urls, ","), t.listensAt) {
		return nil
	}
	return []string{fmt.Sprintf("commands ignore %s, so this one asks the node at %s: name another with --admin or %s",
		urlEnv, t, AdminEnv)}
}

// listensAt reports whether the target's node has that TCP address.
func (t *Target) listensAt(address string) bool {
	if t.Socket != "" {
		return t.public != nil && t.public.listensAt(address)
	}
	u, err := AdminURL(address)
	return err == nil && u.Host == t.Host
}

// checkOwn refuses an address from the environment in the application of an instance, unless it is a socket of that
// instance. The variable may have been set for another application.
func checkOwn(address string) error {
	here := local.InstanceHere()
	if here == "" || local.InstanceOfSocket(strings.TrimPrefix(address, "unix:")) == here {
		return nil
	}
	return console.Usage("this directory belongs to the instance %s, but the environment's %s names %q: "+
		"remove that variable, or name the node with --admin", here, AdminEnv, address)
}

// configured returns how to ask the node of the configuration that the flags name.
func (e *Endpoint) configured(cmd *cobra.Command) (*Target, error) {
	o := local.OrMachine(e.of)
	c, err := local.LoadPart(o)
	if errors.Is(err, fs.ErrPermission) {
		service, isService := local.ServiceOf(o.File)
		if isService && local.Exists(service.Socket) {
			return asApp(service.Socket), nil
		}
		return nil, fmt.Errorf(`%w: run this as the node's user, for example with "sudo -u %s pogod ..."`,
			err, service.User)
	}
	if err != nil {
		return nil, err
	}

	t, err := e.Node(cmd, c.Admin)
	if err == nil && t.Socket != "" {
		t.app = asApp(c.Node.Socket)
	}
	return t, err
}

// Node returns the target for a node on this machine: its socket, or its TCP address if there is a
// token.
func (e *Endpoint) Node(cmd *cobra.Command, a config.Admin) (*Target, error) {
	token, err := e.bearer(cmd)
	if err != nil {
		return nil, err
	}
	public, err := e.Local(cmd, a)
	if token != "" || cmd.Flags().Changed("admin-ca") {
		if err == nil {
			public.token = token
		}
		return public, err
	}
	t := overSocket(a.Socket)
	t.public = public // nil after an error, which matters only with a token
	return t, nil
}

func isSocket(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().Type() == fs.ModeSocket
}

func overSocket(path string) *Target {
	return &Target{URL: &url.URL{Scheme: "http", Host: "localhost"}, Socket: path}
}

// AdminURL reads an admin address; its scheme may be left out.
func AdminURL(address string) (*url.URL, error) {
	full := strings.TrimSpace(address)
	if !strings.Contains(full, "://") {
		full = "http://" + full
	}
	u, err := url.Parse(full)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, fmt.Errorf("must be a URL, as %s, or the path of a socket, not %q", exampleAdmin, address)
	}
	if _, err := parse.Address(u.Host); err != nil {
		return nil, err
	}
	return u, nil
}

// isPublic reports whether the node's TCP address answers a call without a token. That helps a
// user who may not use the socket, and a node whose disk is too full to create it.
func (t *Target) isPublic(c Request) bool {
	return t.public != nil && c.Query == "" && (c.Path == api.GetStatus.Path || c.Path == api.Readiness.Path)
}

// unconnected is the error for a failed connection to the socket.
func unconnected(socket string, err error) error {
	which := "say with --config or --data which node you mean"
	if local.Exists(local.MachineFile) && filepath.Base(filepath.Dir(socket)) == config.DataDirName {
		which += " (this machine's: --config " + local.MachineFile + ")"
	}

	switch instance := local.InstanceOfSocket(socket); {
	case errors.Is(err, fs.ErrPermission):
		owner, me := cmp.Or(local.OwnerOf(socket), "its owner"), "this user"
		if u, err := user.Current(); err == nil {
			me = u.Username
		}
		if err := notInGroup(socket, me, err); err != nil {
			return err
		}
		return fmt.Errorf(`%s may not use the node's socket %s: run this as %s, with "sudo -u %[3]s pogod ...", `+
			`or give a group access with [admin] group and socket; or %s`, me, socket, owner, which)
	case instance != "":
		return console.NoNode(`no node answers at %s: start it with "sudo systemctl start %s"`, socket, instance.Unit())
	case errors.Is(err, syscall.ECONNREFUSED):
		return console.NoNode(`no node answers at %s: the node that made this socket has exited; `+
			`start it with "pogod serve", or %s`, socket, which)
	case errors.Is(err, fs.ErrNotExist):
		return console.NoNode(`no node answers at %s: there is no such socket; start one with "pogod serve", or %s`,
			socket, which)
	}
	return console.NoNode("no node answers at %s (%s): %s", socket, terminal.Line(err.Error()), which)
}

// transport returns a transport for one request to the target.
func (t *Target) transport() *http.Transport {
	d := &net.Dialer{Timeout: ShortTimeout}
	transport := &http.Transport{
		Proxy:             http.ProxyFromEnvironment,
		DialContext:       d.DialContext,
		TLSClientConfig:   t.tls,
		DisableKeepAlives: true, // so that no connection outlives the request
	}
	if t.Socket != "" || t.direct {
		transport.Proxy = nil
	}
	if t.Socket != "" {
		transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return d.DialContext(ctx, "unix", t.Socket)
		}
	}
	return transport
}
