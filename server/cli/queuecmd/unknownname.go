package queuecmd

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
)

// A name may be paused before its first job is pushed. But a mistyped name stops nothing, so the command warns.

const (
	// findNameWithin bounds the search for a job with the name. It reads job by job.
	findNameWithin = 2 * time.Second
	// mostNearNames is how many names are suggested.
	mostNearNames = 3
)

// warnOfUnknownName says so if it finds no job with a name in one queue, or in any for "".
func warnOfUnknownName(ctx context.Context, q *ask.Question, in, name string) {
	query, where := url.Values{"name": {name}}, "any queue"
	if in != "" {
		query.Set("queue", in)
		where = terminal.Line(in)
	}

	soon, cancel := context.WithTimeout(ctx, findNameWithin)
	defer cancel()
	found, err := searchJobs(soon, q, query, 1)
	if len(found.Jobs) > 0 || remote.IsFinal(err) { // the role may not allow a search
		return
	}

	known := knownNames(ctx, q, in)
	if slices.Contains(known, name) {
		if in != "" && err == nil {
			fmt.Fprintf(q.Stderr, "%s has no such job now: if they use another queue, pause them there\n", where)
		}
		return
	}

	advice := "a name must be exact and whole, and a class needs quotes in a shell"
	if near := nearNames(known, name); len(near) > 0 {
		advice = "did you mean " + strings.Join(lists.Map(near, typedAs), " or ") + "?"
	}
	fmt.Fprintf(q.Stderr, "warning: found no job named %s in %s: %s\n\"%s\" ends this pause\n",
		typedAs(name), where, advice, resumeLine(in, name))
}

// knownNames returns the busiest names of the last week, and those of the first jobs in one queue or all.
func knownNames(ctx context.Context, q *ask.Question, in string) (names []string) {
	week, _ := remote.Fetch(ctx, q.Node, remote.To(api.GetHistoryByName).With("range=week"))
	for _, row := range week.Rows {
		names = append(names, row.Name)
	}

	query := url.Values{"contents": {"1"}}
	remote.SetGiven(query, "queue", in)
	if first, _ := remote.Fetch(ctx, q.Node, remote.To(api.CountAllJobs).With(query.Encode())); first.Contents != nil {
		for _, share := range first.Contents.Names {
			names = append(names, share.Text)
		}
	}
	return names
}

// nearNames returns the first of those that end like the typed name, whatever their case and their slashes.
func nearNames(known []string, typed string) (near []string) {
	slashes := strings.NewReplacer(`\`, "", "/", "")
	bare := func(name string) string { return strings.ToLower(slashes.Replace(name)) }
	for _, name := range known {
		if name != "" && strings.HasSuffix(bare(name), bare(typed)) && !slices.Contains(near, name) {
			near = append(near, name)
		}
	}
	return near[:min(len(near), mostNearNames)]
}
