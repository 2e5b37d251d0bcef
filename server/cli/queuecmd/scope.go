package queuecmd

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
)

// A command must never take more jobs than its line says. This file has what guards that.

// orAllQueues lets --all-queues stand in the place of a command's arguments. Nothing else means all queues, so a
// forgotten or empty argument stays an error. Call it once cmd.Args is set.
func (c *jobFilter) orAllQueues(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().BoolVar(&c.allQueues, "all-queues", false, "take the jobs of all queues; give no QUEUE")

	ofOneQueue := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if c.wide && c.words == "" {
			return console.Usage("--wide needs --search")
		}

		switch {
		case !c.allQueues:
			return ofOneQueue(cmd, args)
		case len(args) > 0:
			return console.Usage("--all-queues takes no queue and no id: leave out either it or %q", args[0])
		}
		return nil
	}
	return cmd
}

// searchFlags adds --search and --wide, for a command that can go through changeMany.
func (c *jobFilter) searchFlags(cmd *cobra.Command) {
	cmd.Flags().Var(&c.words, "search", "only jobs with this `text`, or with a field such as 'user: 7'")
	cmd.Flags().BoolVar(&c.wide, "wide", false, "with --search: all jobs that \"queue search\" finds")
}

// needsSearch reports whether a change goes through changeMany. Other filters keep to the requests of one queue, which
// the role app has too.
func (c *jobFilter) needsSearch() bool {
	return c.allQueues || c.words != "" || c.key != "" || c.namePart != "" || c.since != "" || c.before.Reload != ""
}

// searchQuery is query for the jobs of the queue in args, or of all queues.
func (c *jobFilter) searchQuery(args []string) url.Values {
	query := c.query()
	if !c.allQueues {
		query.Set("queue", args[0])
	}
	return query
}

// flagsOf has the flag of each parameter whose name is not that of the flag.
var flagsOf = map[string]string{"name_contains": "name-contains", "q": "search"}

// described names the filters of a request in a question, beside its queue and state.
func described(query url.Values) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(query)) {
		value := query.Get(name)
		if name == "queue" || name == "state" || name == api.Wide {
			continue
		}
		if age, err := time.ParseDuration(value + "s"); name == "before" && err == nil {
			value = age.String()
		}
		all = append(all, fmt.Sprintf("--%s '%s'", cmp.Or(flagsOf[name], name), terminal.Line(value)))
	}
	if query.Get(api.Wide) == "true" {
		all = append(all, "--wide")
	}

	if len(all) == 0 {
		return ""
	}
	return " with " + strings.Join(all, " ")
}
