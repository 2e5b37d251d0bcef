package cli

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
	"strconv"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"pogod/internal/typed"
	"pogod/server/api"
	"pogod/server/config"
)

// Which node a command asks, and how.

const (
	adminEnv     = "POGOD_ADMIN"
	caEnv        = "POGOD_ADMIN_CA"
	tokenEnv     = "POGOD_TOKEN"
	tokenFileEnv = "POGOD_TOKEN_FILE"
	exampleAdmin = "http://127.0.0.1:8082"
)

// endpoint holds the flags that say which node to ask, and with which token.
type endpoint struct {
	admin, ca, token, tokenFile string
	of                          config.Options // File and Data
}

// target is the endpoint to ask.
type target struct {
	*url.URL
	socket string      // the node's unix socket; "": URL says where
	public *target     // the TCP address that shows the status to everyone; nil: none
	app    *target     // [node] socket, for a user who may not use this one; nil: none
	isApp  bool        // this is [node] socket
	token  string      // "": none
	tls    *tls.Config // nil: the system's defaults
}

// String names the target in a message.
func (t *target) String() string { return cmp.Or(t.socket, t.URL.String()) }

func (e *endpoint) flags(cmd *cobra.Command) {
	dataFlags(cmd, &e.of)
	cmd.Flags().StringVar(&e.admin, "admin", "",
		"`URL` or socket; overrides --config, --data (default $"+adminEnv+")")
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

// url returns the target: the given address, or else the node that "pogod serve" would run with the
// same flags.
func (e *endpoint) url(cmd *cobra.Command) (*target, error) {
	address, from := os.Getenv(adminEnv), "the environment's "+adminEnv
	switch {
	case cmd.Flags().Changed("admin"):
		address, from = e.admin, "--admin"
	case address == "" || e.of.File != "" || e.of.Data != "":
		return e.configured(cmd)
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
	u, err := adminURL(address)
	if err != nil {
		return nil, usage("%s %v", from, err)
	}

	t := &target{URL: u, tls: authority}
	t.token, err = e.bearer(cmd)
	return t, err
}

// configured returns how to ask the node of the configuration that the flags name.
func (e *endpoint) configured(cmd *cobra.Command) (*target, error) {
	if t := e.atDefaultAddress(cmd); t != nil {
		return t, nil
	}

	o := meant(e.of)
	c, err := loadPart(o)
	if errors.Is(err, fs.ErrPermission) && o.File == machineFile && exists(machineSocket) {
		return asApp(machineSocket), nil
	}
	if errors.Is(err, fs.ErrPermission) {
		return nil, fmt.Errorf(`%w: run this as the node's user, for example with "sudo -u pogod pogod ..."`, err)
	}
	if err != nil {
		return nil, err
	}

	t, err := e.node(cmd, c.Admin)
	if err == nil && t.socket != "" {
		t.app = asApp(c.Node.Socket)
	}
	return t, err
}

// node returns the target for a node on this machine: its socket, or its TCP address if there is a
// token.
func (e *endpoint) node(cmd *cobra.Command, a config.Admin) (*target, error) {
	token, err := e.bearer(cmd)
	if err != nil {
		return nil, err
	}
	public, err := e.local(cmd, a)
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

// meant chooses the configuration file if none was named. The file in the working directory comes
// first. Next is machineFile, unless a flag, a variable or a data directory here points to another
// node. A working directory that this user cannot read, as after "sudo -u", counts as empty.
func meant(o config.Options) config.Options {
	switch {
	case o.File != "":
	case exists(config.DefaultFile):
		o.File = config.DefaultFile
	case o.Data == "" && os.Getenv("POGOD_DATA_DIR") == "" && !exists(".pogod") && exists(machineFile):
		o.File = machineFile
	}
	return o
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isSocket(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().Type() == fs.ModeSocket
}

func overSocket(path string) *target {
	return &target{URL: &url.URL{Scheme: "http", Host: "localhost"}, socket: path}
}

// adminURL reads an admin address; its scheme may be left out.
func adminURL(address string) (*url.URL, error) {
	full := strings.TrimSpace(address)
	if !strings.Contains(full, "://") {
		full = "http://" + full
	}
	u, err := url.Parse(full)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, fmt.Errorf("must be a URL, as %s, or the path of a socket, not %q", exampleAdmin, address)
	}
	if _, err := typed.Address(u.Host); err != nil {
		return nil, err
	}
	return u, nil
}

// isPublic reports whether the node's TCP address answers a call without a token. That helps a
// user who may not use the socket, and a node whose disk is too full to create it.
func (t *target) isPublic(c Request) bool {
	return t.public != nil && c.Query == "" && (c.Path == api.GetStatus.Path || c.Path == api.Readiness.Path)
}

// unconnected is the error for a failed connection to the socket.
func unconnected(socket string, err error) error {
	which := "say with --config or --data which node you mean"
	if exists(machineFile) && filepath.Base(filepath.Dir(socket)) == ".pogod" {
		which += " (this machine's: --config " + machineFile + ")"
	}

	switch {
	case errors.Is(err, fs.ErrPermission):
		owner, me := cmp.Or(ownerOf(socket), "its owner"), "this user"
		if u, err := user.Current(); err == nil {
			me = u.Username
		}
		if err := notInGroup(socket, me, err); err != nil {
			return err
		}
		return fmt.Errorf(`%s may not use the node's socket %s: run this as %s, with "sudo -u %[3]s pogod ...", `+
			`or give a group access with [admin] group and socket; or %s`, me, socket, owner, which)
	case errors.Is(err, syscall.ECONNREFUSED):
		return noNode(`no node answers at %s: the node that made this socket has exited; `+
			`start it with "pogod serve", or %s`, socket, which)
	case errors.Is(err, fs.ErrNotExist):
		return noNode(`no node answers at %s: there is no such socket; start one with "pogod serve", or %s`,
			socket, which)
	}
	return noNode("no node answers at %s (%s): %s", socket, clean(err.Error()), which)
}

// ownerOf names the owner of a file, or of the nearest parent directory that this user can see. It
// returns "" if there is none.
func ownerOf(path string) string {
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

// transport returns a transport for one request to the target.
func (t *target) transport() *http.Transport {
	d := &net.Dialer{Timeout: askTimeout}
	transport := &http.Transport{
		Proxy:             http.ProxyFromEnvironment,
		DialContext:       d.DialContext,
		TLSClientConfig:   t.tls,
		DisableKeepAlives: true, // so that no connection outlives the request
	}
	if t.socket != "" {
		transport.Proxy = nil
		transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return d.DialContext(ctx, "unix", t.socket)
		}
	}
	return transport
}
