package config

import (
	"errors"
	"strings"
	"time"

	"pogod/server/cluster/forming"
)

// Cluster is the section [cluster]. It has an effect on a node whose data directory belongs to a cluster, and on one
// that finds its cluster by itself.
type Cluster struct {
	Listen    string
	Advertise string // if it is Listen, port 0 means the port that was picked; a wildcard only with FormsItself
	Join      []string

	Secret          string // of voters
	Credential      string // of a worker node
	BootstrapExpect int
	Revoked         []string
	WorkerTimeout   time.Duration

	CompareEvery time.Duration
}

// FormsItself reports whether an empty node founds or joins a cluster at its start.
func (c *Cluster) FormsItself() bool { return c.Secret != "" || c.Credential != "" }

func (c *Cluster) keys() []key {
	return []key{
		row("listen", address(&c.Listen, defaultCluster, aListener), Restart,
			"Where the node listens for other nodes, once it is in a cluster."),
		row("advertise", address(&c.Advertise, "", must("host:port", CheckAddress)).byDefault("listen"), Restart,
			"The address at which the other nodes reach this one."),
		row("join", addresses(&c.Join, `["node1:8083"]`, checkJoin).within("addresses, each once"), Restart,
			"Where to look for the voters. A DNS name stands for all of its addresses."),
		row("secret", formedSecret(&c.Secret, must("32 to 1024 random characters", checkClusterSecret)), Restart,
			"Shared by all voters. With it, an empty node founds or joins a cluster by itself."),
		row("bootstrap_expect", integer(&c.BootstrapExpect, 0, upToMillion), Restart,
			"How many voters with the secret found the cluster, such as 3. 0: this node only joins."),
		row("credential", formedSecret(&c.Credential, must("a line of `pogod cluster credential`", checkCredential)),
			Restart, "Makes this a worker node that joins at its start, and leaves at its stop."),
		row("revoked", texts(&c.Revoked, nil, `["workers-1"]`, checkRevoked).within("names, each once"), Live,
			"On voters: credentials that are refused. Their worker nodes are removed."),
		row("worker_timeout", duration(&c.WorkerTimeout, time.Minute, lasting(3*time.Second, 24*time.Hour)), Live,
			"On voters: a worker node with a credential is removed when it has been down for so long."),
		row("compare_every", duration(&c.CompareEvery, 24*time.Hour, lasting(time.Second, year)), Live,
			"On voters: how often the nodes check that their states are the same. See `pogod cluster compare`."),
	}
}

// checkClusterSecret keeps the secret out of its error.
func checkClusterSecret(s string) error {
	if n := len(strings.TrimSpace(s)); n < 32 || n > 1024 {
		return errors.New(`must have 32 to 1024 random characters, as from "openssl rand -hex 32"`)
	}
	if checkCredential(s) == nil {
		return errors.New("must be the secret of the voters, but is a credential: set [cluster] credential")
	}
	return nil
}

func checkCredential(s string) error {
	_, err := forming.ParseCredential(s)
	return err
}

func checkRevoked(names []string) error { return eachOnce("credential", names, forming.CheckName) }

// checkEmptySecrets refuses an empty variable that was meant to let the node join.
func (d *decoder) checkEmptySecrets() error {
	if c := &d.cfg.Cluster; c.FormsItself() || len(c.Join) == 0 || d.options.Unset {
		return nil
	}
	for _, name := range []string{"POGOD_CLUSTER_SECRET", "POGOD_CLUSTER_CREDENTIAL"} {
		if _, set := d.options.Env(name); set {
			return invalid("the environment's %s is empty, so the node cannot join: give it a value, or unset it", name)
		}
	}
	return nil
}

// completeCluster checks what depends on several keys.
func (d *decoder) completeCluster() error {
	c, elsewhere := &d.cfg.Cluster, d.options.Unset || d.options.SecretElsewhere
	if c.Secret != "" && c.Credential != "" {
		return d.blame(errors.New("is for worker nodes, which must not have [cluster] secret: remove one"),
			"[cluster] credential")
	}
	if c.Advertise != "" {
		return nil
	}

	// A command may lack the secret that the node has in its environment.
	if c.Advertise = c.Listen; c.FormsItself() || elsewhere && len(c.Join) > 0 {
		return nil
	}
	err := checkOwn(c.Listen)
	if err != nil && c.BootstrapExpect > 0 {
		return d.blame(errNeedsSecret, "[cluster] bootstrap_expect")
	}
	return d.blame(err, "[cluster] listen")
}
