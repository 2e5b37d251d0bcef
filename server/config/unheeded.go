package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// This file refuses the settings that would have no effect, and so leave the node less safe than they ask for.

// droppedKey is a key of an included file that only the server's file can set, and does not.
type droppedKey struct {
	section string
	*entry
}

// unheeded returns an *Error for each such setting.
func (d *decoder) unheeded() (all []error) {
	c := d.cfg
	if c.Cluster.BootstrapExpect > 1 && d.runsAlone() {
		all = append(all, d.blamePlace(place{"[cluster]", 0, "bootstrap_expect"}, errNeedsSecret))
	}

	for _, k := range d.dropped {
		if harm := d.harmWithout(k); harm != "" {
			all = append(all, fault(k.at, "[%s] %s has no effect in an included file, so %s: move it to %s, or remove it",
				k.section, k.key, harm, d.doc.name))
		}
	}
	return all
}

var errNeedsSecret = errors.New("needs [cluster] secret, or on a worker node a credential: " +
	"set POGOD_CLUSTER_SECRET or POGOD_CLUSTER_CREDENTIAL")

// runsAlone reports whether the node is in no cluster, and would not look for one.
func (d *decoder) runsAlone() bool {
	_, err := os.Stat(filepath.Join(d.cfg.Node.DataDir, "cluster")) // as identity names it
	return errors.Is(err, os.ErrNotExist) && !d.cfg.Cluster.FormsItself() && !d.options.SecretElsewhere
}

// harmWithout says how the node is less safe without a key, or returns "".
func (d *decoder) harmWithout(k droppedKey) string {
	c := d.cfg
	isPlain := func(listen string, tls TLS) bool {
		return isExposed(listen) && tls == (TLS{}) && len(c.Web.TrustedProxies) == 0
	}

	switch name := k.section + "." + k.key; {
	case name == "cluster.revoked" && len(k.val.items) > 0:
		return "those credentials would still be accepted"
	case k.section == "cluster" && slices.Contains([]string{"join", "bootstrap_expect"}, k.key) && d.runsAlone():
		return "this node would run alone"
	case (name == "web.tls" || name == "web.domains") && c.Web.Enabled && !c.Web.HTTPS.On() &&
		isPlain(c.Web.Listen, c.Web.TLS):
		return fmt.Sprintf("pages would be served at %s without TLS", c.Web.Listen)
	case name == "websocket.tls" && len(c.Websocket.Apps) > 0 && isPlain(c.Websocket.Listen, c.Websocket.TLS):
		return fmt.Sprintf("sockets would be served at %s without TLS", c.Websocket.Listen)
	}
	return ""
}
