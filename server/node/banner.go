package node

import (
	"fmt"
	"io"
	"log/slog"
	"os"

	"golang.org/x/sys/unix"

	"pogod/server/config"
)

// place is a line of the banner.
type place struct{ what, where string }

// places says where everything is.
func (n *node) places() []place {
	pages := "none: there is no pogod-host beside this pogod"
	if !n.cfg.Web.Enabled {
		pages = "none: [web] enabled is false"
	}
	if n.web.web != nil {
		pages = scheme("http", n.cfg.Web.TLS) + n.web.web.Addr().String()
		if h := n.cfg.Web.HTTPS; h.On() {
			pages = fmt.Sprintf("https://%s at %s", h.Domains[0], n.web.web.Addr())
		}
		if n.cfg.Web.Worker != "" {
			pages += " (worker mode)"
		}
	}
	all := []place{{"pages", pages}}
	if n.sockets.hub != nil {
		all = append(all, place{"sockets", scheme("ws", n.cfg.Websocket.TLS) + n.sockets.addr.String()})
	}

	status := scheme("http", n.cfg.Admin.TLS) + n.admin.tcp.Addr().String() + "/status"
	all = append(all, place{"dashboard", n.admin.tcp.DashboardURL()})
	all = append(all, place{"status", status}, place{"data", n.dir.Path})
	if n.cluster != nil {
		all = append(all, place{"cluster", fmt.Sprintf("node %s at %s", n.dir.NodeID(), n.cfg.Cluster.Advertise)})
	}
	return all
}

func scheme(plain string, t config.TLS) string {
	if t != (config.TLS{}) {
		return plain + "s://"
	}
	return plain + "://"
}

// banner prints where everything is, and then a hint for people. It uses JSON if the log does.
func banner(w io.Writer, b Build, c config.Node, all []place, hint string) {
	if c.LogFormat == "json" {
		attrs := []any{"version", b.Version, "mode", c.Mode}
		for _, p := range all {
			attrs = append(attrs, p.what, p.where)
		}
		slog.New(slog.NewJSONHandler(w, nil)).Info("serving", attrs...)
		return
	}
	fmt.Fprintf(w, "pogod %s, %s mode\n", b.Version, c.Mode)
	for _, p := range all {
		switch {
		case p.what == "status":
			p.where += ", or pogod status"
		case p.what == "dashboard" && c.Mode != config.ModeDevelopment:
			p.where += " (sign in with pogod dashboard)"
		}
		fmt.Fprintf(w, "  %-9s %s\n", p.what, p.where)
	}
	fmt.Fprint(w, hint)
}

const ctrlC = "  stop it with Ctrl-C\n"

// stopHint is empty unless out is a terminal: a reader of systemd's journal cannot press Ctrl-C.
func stopHint(out *os.File) string {
	if _, err := unix.IoctlGetWinsize(int(out.Fd()), unix.TIOCGWINSZ); err != nil {
		return ""
	}
	return ctrlC
}
