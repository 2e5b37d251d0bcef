package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/internal/terminal"
	"pogod/raftfsm"
	"pogod/server/cli/console"
	"pogod/server/cli/datacmd"
	"pogod/server/cli/local"
	"pogod/server/cli/view"
	"pogod/server/cluster/identity"
)

// Recovery is the JSON of recover.
type Recovery struct {
	Node       string    `json:"node"`
	Cluster    string    `json:"cluster,omitempty"` // id of the new one; absent: a single node, or a dry run
	DataDir    string    `json:"data_dir"`          // absolute path
	DryRun     bool      `json:"dry_run"`           // nothing was changed
	Index      uint64    `json:"index"`             // of the last entry that is kept
	Term       uint64    `json:"term"`              // of that entry
	FromLog    uint64    `json:"from_log"`          // entries of the log that the data file did not hold
	LeftBehind []string  `json:"left_behind"`       // ids of the other members
	LogLost    string    `json:"log_lost"`          // why the log, or the rest of it, could not be used; "": it could
	LeftOut    []leftOut `json:"left_out"`          // entries that this pogod cannot apply
	Older      bool      `json:"older"`             // the directory may be an older copy of the node's
	Overtaken  bool      `json:"overtaken"`         // the others have continued without jobs that this node has
}

// leftOut is a log entry that recover skips.
type leftOut struct {
	Index  uint64 `json:"index"`
	Held   string `json:"held"`   // what is known of its content
	Reason string `json:"reason"` // why it cannot be applied
}

func recoverCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	var dry, yes, leave bool
	cmd := &cobra.Command{
		Use:   "recover",
		Short: "Continue with one node after a majority, or a node's log, is lost",
		Long: `recover is the last resort. Use it when most nodes of a cluster are permanently lost, or
when a single node has lost its log. It makes this node the first node of a new cluster
(a single node stays single). It keeps everything in the data file and the log, and
reports what may be missing. At its next start, it removes the schedules that its
configuration lacks, and keeps their jobs.

If several nodes are left, choose the one whose last entry has the highest term. If the
terms are equal, choose the one with the highest entry. --dry-run shows both numbers,
and changes nothing.

The other members are left behind, and can no longer reach this node. Never start them
again on their data, because two of them would continue without this one. Keep their
data, and join them again with new directories: run "pogod cluster token", then
"pogod cluster join". Empty nodes with [cluster] secret join by themselves, and so do
worker nodes with a credential.

A log entry that this pogod cannot apply stops the node at every start. If other nodes
still work, join this one again. If a newer pogod wrote the entry, start that version.
Otherwise use --leave-out to skip the entry. --dry-run shows what it held. That is lost,
but if no node could apply it, no caller was told that it was accepted. Later entries are
kept, but jobs that were finished in them may run again.

recover works on the data directory, so the node must be stopped. It needs space for a
copy of the data file. The old log and the old cluster keys are kept, in log.replaced
and cluster.replaced.`,
		Example: `  pogod cluster recover --dry-run
  pogod cluster recover --yes --config /etc/pogod/pogod.toml`,
	}

	local.Command(l, cmd, func(l *local.Node, _ []string) (*Recovery, error) {
		return recoverNode(cmd.Context(), l, dry || !yes, leave)
	}, printRecovered)
	cmd.PostRunE = func(*cobra.Command, []string) error {
		if !dry && !yes {
			return errors.New("nothing was changed: if this is what you want, run it again with --yes")
		}
		return nil
	}

	cmd.Flags().BoolVar(&dry, "dry-run", false, "show what would be kept and what may be missing; change nothing")
	cmd.Flags().BoolVar(&yes, "yes", false, "really recover the node")
	cmd.Flags().BoolVar(&leave, "leave-out", false, "skip the log entries that this pogod cannot apply")
	return cmd
}

func recoverNode(ctx context.Context, l *local.Node, dry, leave bool) (*Recovery, error) {
	dir, err := l.OpenExisting("there is no node to recover")
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	refused := dir.Refused()
	doc := &Recovery{
		Node: dir.NodeID(), DataDir: dir.Path, DryRun: dry, LeftBehind: []string{}, LeftOut: []leftOut{},
		Older: errors.Is(refused, datadir.ErrOlder), Overtaken: errors.Is(refused, datadir.ErrOvertaken),
	}

	// Recover calls proceed when it knows what it would keep, before it changes anything.
	undo := func() error { return nil }
	proceed := func(r raftfsm.Recovery) error {
		if r.LogLost == nil && len(r.Members)+len(r.LeftOut) == 0 {
			return fmt.Errorf(`node %s is a single node, and has lost nothing: "%s" starts it`,
				dir.NodeID(), l.ServeCommand())
		}
		if dry {
			return local.ErrDryRun
		}
		if len(r.LeftOut) > 0 && !leave {
			first := r.LeftOut[0]
			return fmt.Errorf("nothing was changed: the log has entries that this pogod cannot apply, "+
				"the first is %d: %w. If a newer pogod wrote it, start that version. Otherwise --dry-run shows "+
				"what they hold, and --leave-out skips them", first.Index, first.Why)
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

	r, err := datacmd.Recover(ctx, l, dir, proceed)
	switch {
	case errors.Is(err, local.ErrDryRun):
	case errors.Is(err, raftfsm.ErrNotRecoverable):
		return nil, fmt.Errorf(
			`%w; nothing was changed: use "pogod restore" with a backup, in another data directory`, err)
	case err != nil:
		return nil, errors.Join(err, undo())
	default:
		if err := dir.Accept(); err != nil { // any peer that saw a newer copy is left behind
			return nil, err
		}
	}

	doc.describe(r)
	return doc, nil
}

func (doc *Recovery) describe(r raftfsm.Recovery) {
	doc.LeftBehind = append(doc.LeftBehind, r.Members...)
	doc.Index, doc.Term, doc.FromLog = r.Index, r.Term, r.FromLog
	for _, l := range r.LeftOut {
		doc.LeftOut = append(doc.LeftOut, leftOut{l.Index, terminal.Line(l.Held), terminal.Line(l.Why.Error())})
	}
	if r.LogLost != nil {
		doc.LogLost = terminal.Line(r.LogLost.Error())
	}
}

// printRecovered says what is kept, and what may be missing.
func printRecovered(l *local.Node, r *Recovery) error {
	var b strings.Builder
	word := "recovered"
	if r.DryRun {
		word = "would recover"
	}
	fmt.Fprintf(&b, "%s node %s up to entry %d of term %d; %d entries come from its log\n",
		word, r.Node, r.Index, r.Term, r.FromLog)

	if r.LogLost != "" {
		fmt.Fprintf(&b, "may be missing: what was accepted after entry %d, because %s\n", r.Index, r.LogLost)
	}
	if r.Older {
		fmt.Fprintln(&b, "may be missing: what the node accepted later, because its directory may be an older copy")
	}
	for _, l := range r.LeftOut {
		fmt.Fprintf(&b, "left out: entry %d, which held: %s. It cannot be applied: %s\n", l.Index, l.Held, l.Reason)
	}
	if len(r.LeftOut) > 0 {
		b.WriteString("what they held is missing, and jobs that were done after them may run again\n")
	}

	if others := strings.Join(r.LeftBehind, ", "); r.Overtaken {
		fmt.Fprintf(&b, "the others, %s, continue as the old cluster, with jobs that are not here: "+
			"leave them and their data as they are\n", others)
		b.WriteString(
			"most jobs are in both: start this node without workers, and push to the others what only this one has\n")
	} else if others != "" {
		fmt.Fprintf(&b, "may be missing: what the others accepted but did not send to this node\n"+
			"left behind: %s; never start them again on their data\n"+
			"worker nodes with a credential are the exception: they join again by themselves\n", others)
	}

	switch {
	case r.DryRun:
	case r.Overtaken:
		fmt.Fprintf(&b, "\nnext, in an empty directory, so that no configuration and no worker is found:\n"+
			"  pogod serve --data %s\n", r.DataDir)
	default:
		if r.Cluster != "" && l.Config.Cluster.Credential != "" {
			b.WriteString("this node is a voter now: give it the [cluster] secret in place of its credential\n")
		}
		fmt.Fprintf(&b, "\nnext:\n  %s\n", l.ServeCommand())
		if r.Cluster != "" && l.Config.Cluster.FormsItself() {
			b.WriteString("empty voters, and worker nodes with a credential, then join by themselves\n")
		} else if r.Cluster != "" {
			fmt.Fprintf(&b, "  pogod cluster token%s   # the cluster is now %s: one for each node that joins again\n",
				view.AsFlag("config", l.Options.File), r.Cluster)
		}
	}
	return l.Printf("%s", b.String())
}
