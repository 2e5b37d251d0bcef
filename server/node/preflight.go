package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"syscall"
	"time"

	"pogod/internal/link"
	"pogod/server/config"
	"pogod/server/web/https"
)

// A single node commits the definitions of its file as soon as it leads, and that may delete jobs. So what commonly
// makes a start fail is tried before.

// addressesFree checks that no address is in use, before anything is stored. A node in a restart
// loop must not write to its log each time. The addresses are bound later, when their servers are
// ready.
func addressesFree(cfg *config.Config, b *Build) error {
	type address struct{ addr, key string }
	keys := []address{{cfg.Admin.Listen, "[admin] listen"}}
	if b.hasPHP() {
		for _, l := range cfg.Web.Listeners() {
			keys = append(keys, address{l.Address, l.Key})
		}
	}
	if len(cfg.Websocket.Apps) > 0 {
		keys = append(keys, address{cfg.Websocket.Listen, socketsKey})
	}

	for _, k := range keys {
		ln, err := bind(k.addr, k.key)
		if err != nil {
			return err
		}
		_ = ln.Close() // nobody connected
	}
	return nil
}

// certificatesLoad checks the certificates of the pages and of the hub.
func certificatesLoad(cfg *config.Config, b *Build, log *slog.Logger) error {
	if w := cfg.Websocket; len(w.Apps) > 0 && w.TLS != (config.TLS{}) {
		if _, err := hubCertificate(w.TLS, log); err != nil {
			return err
		}
	}
	if !b.hasPHP() {
		return nil
	}
	return https.CheckFiles(&cfg.Web)
}

// unixSocketsOpen checks that the node can create its unix sockets.
func unixSocketsOpen(cfg *config.Config, appGroup int) error {
	for _, s := range []struct {
		key, path string
		group     int
	}{{"[node] socket", cfg.Node.Socket, appGroup}, {"[admin] socket", cfg.Admin.Socket, link.Nobody}} {
		ln, err := link.Open(s.path, s.group)
		if err != nil {
			return fmt.Errorf("%s: %w", s.key, err)
		}
		_ = ln.Close()
		_ = os.Remove(s.path) // it is created again when its server is ready
	}
	return nil
}

// bindFor is how long bind retries an address that is in use. The PHP hosts of a killed node need a
// moment to exit.
const bindFor = 2 * time.Second

// bind listens on addr. key is its configuration key, for the error.
func bind(addr, key string) (*net.TCPListener, error) {
	var lc net.ListenConfig
	lc.SetMultipathTCP(false) // MPTCP allows no filter, and the last web host needs one (server/web/lastcall.go)
	for begin := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		ln, err := lc.Listen(context.Background(), "tcp", addr)
		if err == nil {
			return ln.(*net.TCPListener), nil
		}
		if errors.Is(err, syscall.EACCES) {
			return nil, fmt.Errorf("%s = %q: %w; give pogod CAP_NET_BIND_SERVICE, or choose a port from 1024 on",
				key, addr, err)
		}
		if !errors.Is(err, syscall.EADDRINUSE) || time.Since(begin) > bindFor {
			return nil, fmt.Errorf("%s = %q: %w; stop what uses it, or choose another address", key, addr, err)
		}
	}
}
