package clustercmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/cluster/compare"
)

func compareCommand(con *console.Console) *cobra.Command {
	var trusted string
	cmd := &cobra.Command{
		Use:   "compare",
		Short: "Check that all nodes have the same state",
		Long: `compare has every member hash its state at the same entry of the log, and shows the result.
It fails if states differ, or a voter could not be compared. Jobs go on meanwhile, and each
node reads at most 64 MiB a second. The cluster also compares by itself: at [cluster]
compare_every, after an upgrade, and when a voter returns that has missed a comparison.

A node that differs from a majority of the voters repairs itself. It stops leading, lets its
running jobs and pages end, restarts, and fetches a data file that is known to be right. It
does not serve meanwhile. The difference is reported until a later comparison shows that it
is over.

Without such a majority nothing is replaced, even if one forms later: its members may only
have copied each other. Look at the jobs on each node, and name the right one with --trust.
All that differ from it then repair themselves at once, so the cluster accepts nothing
until a majority is back. A node that falls far behind gets the leader's data file, and with
it the leader's state. If you name such a node, compare says so once, and decides nothing.
--trust overrules a majority only if that has formed while the states were undecided.

A repair waits while the nodes with the right state are down. If they cannot return, call it
off: stop the node, delete state.db.differs in its directory, and start it again. Then name
the right one of the remaining nodes with --trust.

The old data file may have accepted jobs that the cluster lacks, above all if its node has
led. So a node whose file is replaced while states differ keeps it in a folder "differed-..."
of its data directory, until you delete that. With three of them, the node waits for you
before it takes another file. To look for jobs, move the folder elsewhere and serve it alone,
from an empty directory so that no worker starts. What recover says about the other members
and the lost log does not apply here: leave the members running.

  pogod cluster recover --data FOLDER --yes
  cd "$(mktemp -d)"
  export POGOD_MODE=production POGOD_ADMIN_LISTEN=127.0.0.1:0 POGOD_WEB_LISTEN=127.0.0.1:0
  pogod serve --data FOLDER

List its jobs in another terminal. When you are done, stop that node with Ctrl-C.

  pogod queue peek QUEUE --data FOLDER --limit 1000 --json

Check every queue, also with --state delayed and --state failed. Push what is missing to the
cluster. Compare payloads, because the same job may have another id there. It may also have
run there already: look among the completed jobs, or in your application's own records.`,
		Example: `  pogod cluster compare
  pogod cluster compare --json | jq '.members[] | {name, verdict}'
  pogod cluster compare --trust node2`,
	}
	cmd.Flags().StringVar(&trusted, "trust", "",
		"if no majority agrees, the state of the voter with this id or name is right")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		c := remote.To(api.CompareStates).Expecting("entry")
		if cmd.Flags().Changed("trust") {
			if trusted == "" {
				return console.Usage(`--trust takes the id or the name of a voter: "pogod cluster members" lists them`)
			}
			c = c.With(url.Values{"trust": {trusted}}.Encode())
		}
		doc, body, err := remote.FetchBoth(ctx, q.Node, c)
		if err != nil {
			return err
		}

		if !q.JSON {
			showComparison(con.Stdout, &doc, con.Colours())
		} else if err := q.Printf("%s\n", bytes.TrimSpace(body)); err != nil {
			return err
		}
		return comparisonFailure(&doc)
	})
}

// comparisonFailure is nil if all voters were compared, and no state differs.
func comparisonFailure(c *api.Comparison) error {
	var faults []string
	if missing := c.Missing(); missing != "" {
		faults = append(faults, "nothing is known of "+missing+": try again when all voters are up, and have caught up")
	}
	if c.Problem != "" {
		faults = append(faults, c.Note())
	}

	if len(faults) == 0 {
		return nil
	}
	return errors.New(terminal.Line(strings.Join(faults, "; ")))
}

func showComparison(w io.Writer, c *api.Comparison, p view.Paint) {
	fmt.Fprintf(w, "compared at entry %d, in %s\n\n", c.Entry, time.Duration(c.TookMS)*time.Millisecond)

	styles := map[compare.Verdict]view.Style{
		compare.Agrees: view.Green, compare.Differs: view.Red, compare.Undecided: view.Red,
		compare.Unchecked: view.Yellow,
	}
	var rows [][]view.Cell
	for _, m := range c.Members {
		verdict := view.Styled(string(m.Verdict), styles[m.Verdict])
		rows = append(rows, []view.Cell{
			view.Plain(m.ID), view.Plain(m.Name), verdict, view.Plain(m.Hash), view.Plain(strings.Join(m.Parts, ", ")),
		})
	}
	view.Table(w, p, []string{"NODE", "NAME", "STATE", "HASH", "DIFFERS IN"}, rows)
}
