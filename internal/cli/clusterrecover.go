package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/clock"
	"pogod/internal/cluster/identity"
	"pogod/internal/datadir"
	"pogod/raftfsm"
)

// recovery is the JSON of recover.
type recovery struct {
	Node       string    `json:"node"`
	Cluster    string    `json:"cluster,omitempty"` // id of the new one; absent: a node alone, or a dry run
	DataDir    string    `json:"data_dir"`          // absolute path
	DryRun     bool      `json:"dry_run"`           // nothing was changed
	Index      uint64    `json:"index"`             // of the last entry that is kept
	Term       uint64    `json:"term"`              // of that entry
	FromLog    uint64    `json:"from_log"`          // entries of the log that the data file did not hold
	LeftBehind []string  `json:"left_behind"`       // ids of the other members
	LogLost    string    `json:"log_lost"`          // why the log, or the rest of it, could not be used; "": it could
	LeftOut    []leftOut `json:"left_out"`          // entries that this pogod cannot apply
	Older      bool      `json:"older"`             // the directory may be an older copy of the node's
	Overtaken  bool      `json:"overtaken"`         // the others have gone on without jobs that this node has
}

// leftOut is an entry of the log without which recover goes on.
type leftOut struct {
	Index  uint64 `json:"index"`
	Held   string `json:"held"`   // what is known of its content
	Reason string `json:"reason"` // why it cannot be applied
}

func (p *program) clusterRecover() *cobra.Command {
	l := &offline{program: p}
	var dry, yes, leave bool
	cmd := &cobra.Command{
		Use:   "recover",
		Short: "Go on with one node when a majority, or its log, is lost",
		Long: `recover is for when nothing else helps: most nodes of a cluster are gone for good, or
a node alone has lost its log. It makes this node alone the first of a new cluster (or
a node alone again), with all that its data file and its log hold, and says what may be
missing. Where two nodes or more are left, take the one whose last entry has the highest
term, and of the same term the one with the highest entry: --dry-run says both, and
changes nothing.

The other members are left behind: they cannot reach this node any more. Never start
them again on their data, for two of them would go on without this one. Keep their data,
and let them join anew with another directory: "pogod cluster token", and then "pogod
cluster join".

An entry of the log that this pogod cannot apply stops a node, and stops it again at each
start. When other nodes go on, let this one join anew. When a newer pogod wrote it, start
that one. Otherwise recover goes on without it, with --leave-out; --dry-run says what it held.

It works on the data directory, so the node must not run. It needs space for a copy of
the data file. The log and the cluster's keys of before are kept, in log.replaced and
cluster.replaced.`,
		Example: `  pogod cluster recover --dry-run
  pogod cluster recover --yes --config /etc/pogod/pogod.toml`,
	}

	locally(l, cmd, func([]string) (*recovery, error) { return l.recover(dry || !yes, leave) }, l.recovered)
	cmd.PostRunE = func(*cobra.Command, []string) error {
		if !dry && !yes {
			return errors.New("nothing was changed: recover it with --yes, when this is what you want")
		}
		return nil
	}

	cmd.Flags().BoolVar(&dry, "dry-run", false, "say what would be kept and what may be missing, and change nothing")
	cmd.Flags().BoolVar(&yes, "yes", false, "do it")
	cmd.Flags().BoolVar(&leave, "leave-out", false, "go on without the entries of the log that this pogod cannot apply")
	return cmd
}

// errDry ends a recovery in which nothing is to be changed.
var errDry = errors.New("nothing was changed")

func (l *offline) recover(dry, leave bool) (*recovery, error) {
	dir, err := l.openExisting("there is no node to recover")
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	refused := dir.Refused()
	doc := &recovery{
		Node: dir.NodeID(), DataDir: dir.Path, DryRun: dry, LeftBehind: []string{}, LeftOut: []leftOut{},
		Older: errors.Is(refused, datadir.ErrOlder), Overtaken: errors.Is(refused, datadir.ErrOvertaken),
	}

	// Recover calls proceed when it knows what it would keep, before it changes anything.
	undo := func() error { return nil }
	proceed := func(r raftfsm.Recovery) error {
		if r.LogLost == nil && len(r.Members)+len(r.LeftOut) == 0 {
			return fmt.Errorf(`nothing is lost of node %s, which is alone: "%s" starts it`,
				dir.NodeID(), l.serveCommand())
		}
		if dry {
			return errDry
		}
		if len(r.LeftOut) > 0 && !leave {
			first := r.LeftOut[0]
			return fmt.Errorf("nothing was changed: the log has entries that this pogod cannot apply, "+
				"the first is %d: %w: if a newer pogod wrote it, start that one; else --dry-run says what is lost "+
				"with them, and --leave-out goes on without", first.Index, first.Why)
		}

		if identity.Exists(dir) {
			id, back, err := identity.Refound(dir)
			if err != nil {
				return err
			}
			doc.Cluster, undo = id.Cluster, back
		}
		return nil
	}

	var r raftfsm.Recovery
	err = l.measured("copy", func(m *meter) error {
		r, err = raftfsm.Recover(dir, clock.System(), proceed, m.set)
		return err
	})
	switch {
	case errors.Is(err, errDry):
	case errors.Is(err, raftfsm.ErrNotRecoverable):
		return nil, fmt.Errorf(
			`%w; nothing was changed: "pogod restore" begins with a backup, in another data directory`, err)
	case err != nil:
		return nil, errors.Join(err, undo())
	default:
		if err := dir.Accept(); err != nil { // whoever has seen it later is left behind
			return nil, err
		}
	}

	doc.describe(r)
	return doc, nil
}

func (doc *recovery) describe(r raftfsm.Recovery) {
	doc.LeftBehind = append(doc.LeftBehind, r.Members...)
	doc.Index, doc.Term, doc.FromLog = r.Index, r.Term, r.FromLog
	for _, l := range r.LeftOut {
		doc.LeftOut = append(doc.LeftOut, leftOut{l.Index, clean(l.Held), clean(l.Why.Error())})
	}
	if r.LogLost != nil {
		doc.LogLost = clean(r.LogLost.Error())
	}
}

// recovered says what is kept, and what may be missing.
func (l *offline) recovered(r *recovery) error {
	var b strings.Builder
	word := "recovered"
	if r.DryRun {
		word = "would recover"
	}
	fmt.Fprintf(&b, "%s node %s up to entry %d of term %d; %d entries come from its log\n",
		word, r.Node, r.Index, r.Term, r.FromLog)

	if r.LogLost != "" {
		fmt.Fprintf(&b, "may be missing: what was accepted after entry %d, for %s\n", r.Index, r.LogLost)
	}
	if r.Older {
		fmt.Fprintln(&b, "may be missing: what the node accepted later, for this may be an older copy of its directory")
	}
	for _, l := range r.LeftOut {
		fmt.Fprintf(&b, "left out: entry %d, which held: %s. It cannot be applied: %s\n", l.Index, l.Held, l.Reason)
	}
	if len(r.LeftOut) > 0 {
		b.WriteString("what they held is missing, and jobs that were done behind them may run again\n")
	}

	if others := strings.Join(r.LeftBehind, ", "); r.Overtaken {
		fmt.Fprintf(&b, "the others, %s, go on as the cluster that was, with jobs that are not here: "+
			"leave them and their data as they are\n", others)
		b.WriteString(
			"most jobs are in both: start this node without workers, and push to the others what only this one has\n")
	} else if others != "" {
		fmt.Fprintf(&b, "may be missing: what the others had accepted and this node was not sent\n"+
			"left behind: %s; never start them again on their data\n", others)
	}

	switch {
	case r.DryRun:
	case r.Overtaken:
		fmt.Fprintf(&b, "\nnext, in an empty directory, so that no configuration and no worker is found:\n"+
			"  pogod serve --data %s\n", r.DataDir)
	default:
		fmt.Fprintf(&b, "\nnext:\n  %s\n", l.serveCommand())
		if r.Cluster != "" {
			fmt.Fprintf(&b, "  pogod cluster token%s   # the cluster is %s now: one for each node that joins anew\n",
				asFlag("config", l.options.File), r.Cluster)
		}
	}
	return l.printf("%s", b.String())
}
