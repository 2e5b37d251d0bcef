package cli

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func lockCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lock",
		Short: "List and release the locks of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. An application takes locks with pogo_lock_acquire, or with Laravel's Cache::lock.
Laravel's are named PREFIX/NAME here, with the prefix of its cache.`,
		Example: `  pogod lock ls
  pogod lock release report`,
	}

	return console.Group(cmd, lockLsCommand(con), lockReleaseCommand(con))
}

func lockLsCommand(con *console.Console) *cobra.Command {
	var limit int
	var cursor string
	cmd := &cobra.Command{
		Use:   "ls [PREFIX]",
		Short: "List the locks that are held",
		Long: `ls lists the locks that are held, by name, or those whose names begin with PREFIX. For
each it shows how long it has been held, when it expires, and the page, job or command
that took it. A tied lock is freed when the handler of its job has ended.

HOLDER says whether that page, job or command is still running, or has ended without
releasing the lock. It is unknown if the holder's node does not answer, for a lock taken
over HTTP, as by a remote worker, and for a page of a php-fpm process that still runs.
HOLDER is also unknown for a lock from another container. "ended" is not always a fault:
a page takes the lock of a unique job, and the job releases it.

Each page says how to get the next one. --json has the owners in full.`,
		Example: `  pogod lock ls
  pogod lock ls invoice: --limit 1000
  pogod lock ls --json | jq -r '.locks[] | select(.expires_in == null) | .name'`,
	}

	cmd.Flags().IntVar(&limit, "limit", 100, "the most `locks` to list, 1 to 1000")
	cmd.Flags().StringVar(&cursor, "cursor", "", "where to continue, as printed below the previous page")

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, args []string) error {
		query := url.Values{"prefix": args, "cursor": {cursor}, "limit": {strconv.Itoa(limit)}}
		c := remote.To(api.ListLocks).With(query.Encode()).Expecting("locks")
		return ask.Show(ctx, q, c, func(page *api.LockPage) error {
			heldLocks(q.Stdout, page, q.NodeNames(ctx), q.Colours())
			return nil
		})
	})
	cmd.Args = ask.OrNone(ask.Takes(cmd.Use, ask.Arg{Name: "at most one prefix", MayBeEmpty: true}))
	return cmd
}

// ownerWidth is how much of an owner is shown. Most are random.
const ownerWidth = 24

// heldLocks prints a page for people. Names are whole, for release takes them.
func heldLocks(w io.Writer, page *api.LockPage, named func(node string) string, p view.Paint) {
	type lock = kv.LockStatus
	list := view.Columns[lock]{Of: page.Locks}
	list.Add("LOCK", func(l *lock) view.Cell { return view.Plain(l.Name) })
	list.Add("OWNER", func(l *lock) view.Cell { return view.Excerpt(l.Owner, ownerWidth) })
	list.Add(">HELD", func(l *lock) view.Cell { return view.Plain(view.Age(page.Now, &l.Since)) })
	list.Add(">EXPIRES", func(l *lock) view.Cell { return view.Plain(expiry(l)) })
	list.Add("TIED", func(l *lock) view.Cell {
		if l.Tied {
			return view.Plain("yes")
		}
		return view.Plain("no")
	})
	list.Add("HOLDER", func(l *lock) view.Cell { return holderCell(l.Holder) })
	list.Add("NODE", func(l *lock) view.Cell { return view.Plain(view.Dash(named(l.Node))) })
	list.Add("TAKEN BY", func(l *lock) view.Cell { return view.Excerpt(view.OriginOf(l.Origin), 100) })

	list.Print(w, p)
	if page.Cursor != "" {
		p.Line(w, view.Dim, "there may be more: add --cursor %s", terminal.Line(page.Cursor))
	} else if len(page.Locks) == 0 {
		p.Line(w, view.Dim, "no lock")
	}
}

// holderCell says whether a holder still runs.
func holderCell(state kv.HolderState) view.Cell {
	switch state {
	case kv.HolderRunning:
		return view.Plain(string(state))
	case kv.HolderEnded:
		return view.Styled(string(state), view.Yellow)
	}
	return view.Styled(string(kv.HolderUnknown), view.Dim)
}

// expiry says when a lock expires, such as "in 3m".
func expiry(l *kv.LockStatus) string {
	if l.ExpiresIn == nil {
		return "never"
	}
	return "in " + view.Span(time.Duration(*l.ExpiresIn*float64(time.Second)))
}

func lockReleaseCommand(con *console.Console) *cobra.Command {
	var yes bool
	cmd := &cobra.Command{
		Use:   "release NAME",
		Short: "Free a lock, whoever holds it",
		Long: `release frees a lock, and says who held it. The holder is not told and is not stopped,
so its work may then run twice at once. On a terminal it asks for confirmation, unless
you give --yes.

It frees only the holder that it has found. It fails if the lock is free, or has passed
to somebody else meanwhile. --json prints the lock as it was held.`,
		Example: `  pogod lock release report
  pogod lock release 'invoice:7' --yes`,
	}

	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")

	return ask.Command(con, cmd, []ask.Arg{lockArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		l, err := heldLock(ctx, q, args[0])
		if err != nil {
			return err
		}
		l.Holder = holderState(ctx, q, l)
		name, holder := terminal.Line(l.Name), describeHolder(l, q.NodeNames(ctx)(l.Node), q.Now())

		what := fmt.Sprintf("release lock %s, held %s?", name, holder)
		if err := q.ConfirmUnless(ctx, yes, what, "nothing was released"); err != nil {
			return err
		}
		if err := forceRelease(ctx, q, l); err != nil {
			return err
		}
		return q.Report(l, "%s is released: it was held %s\n", name, holder)
	})
}

// heldLock returns a lock, or fails if it is free.
func heldLock(ctx context.Context, q *ask.Question, name string) (*kv.LockStatus, error) {
	c := remote.To(api.GetLock).With(url.Values{"name": {name}}.Encode()).Expecting("clock")
	doc, err := remote.Fetch(ctx, q.Node, c)
	if err == nil && doc.Lock == nil {
		err = fmt.Errorf(`nobody holds the lock %s: "pogod lock ls" lists those that are held`, terminal.Line(name))
	}
	return doc.Lock, err
}

// holderState says whether the holder of a lock still runs. Only the list has that.
func holderState(ctx context.Context, q *ask.Question, l *kv.LockStatus) kv.HolderState {
	query := url.Values{"prefix": {l.Name}, "limit": {"1"}}
	page, err := remote.Fetch(ctx, q.Node, remote.To(api.ListLocks).With(query.Encode()))
	if err != nil || len(page.Locks) == 0 || page.Locks[0].Fence != l.Fence {
		return kv.HolderUnknown
	}
	return page.Locks[0].Holder
}

// forceRelease frees a lock if it still has that holder.
func forceRelease(ctx context.Context, q *ask.Question, l *kv.LockStatus) error {
	c := remote.To(api.ForceReleaseLock).Expecting("clock")
	c = c.Sending(api.LockForceRelease{Name: l.Name, Fence: api.Fence(l.Fence)})
	doc, err := remote.Fetch(ctx, q.Node, c)
	if err == nil && !doc.OK {
		err = fmt.Errorf("nothing was released: the lock %s has become free, or has another holder by now",
			terminal.Line(l.Name))
	}
	return err
}

// describeHolder completes "held ...", in one clean line.
func describeHolder(l *kv.LockStatus, node string, now time.Time) string {
	text := fmt.Sprintf("for %s by owner %s on node %s", view.Age(now, &l.Since), l.Owner, view.Dash(node))
	if l.Origin != nil {
		text += ", from " + view.OriginOf(l.Origin)
	}
	switch l.Holder {
	case kv.HolderRunning:
		text += ", which still runs"
	case kv.HolderEnded:
		text += ", which has ended"
	}
	return terminal.Line(text)
}

var lockArg = ask.Arg{Name: "the name of a lock", Offers: []ask.Lister{lockNames}}

func lockNames(ctx context.Context, t *remote.Target, _ []string) []string {
	doc, _ := remote.Fetch(ctx, t, remote.To(api.ListLocks).With("limit=1000"))
	return lists.Map(doc.Locks, func(l kv.LockStatus) string { return l.Name })
}
