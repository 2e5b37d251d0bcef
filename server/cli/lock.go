package cli

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/kv"
	"pogod/server/api"
)

func (p *program) lock() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lock",
		Short: "List and release the locks of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. An application takes locks with pogo_lock_acquire, or with Laravel's Cache::lock.
Laravel's are named PREFIX/NAME here, with the prefix of its cache.`,
		Example: `  pogod lock ls
  pogod lock release report`,
	}

	return group(cmd, p.lockLs(), p.lockRelease())
}

func (p *program) lockLs() *cobra.Command {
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
over HTTP, and for a page of a php-fpm process that still runs.

Each page says how to get the next one. --json has the owners in full.`,
		Example: `  pogod lock ls
  pogod lock ls invoice: --limit 1000
  pogod lock ls --json | jq -r '.locks[] | select(.expires_in == null) | .name'`,
	}

	cmd.Flags().IntVar(&limit, "limit", 100, "the most `locks` to list, 1 to 1000")
	cmd.Flags().StringVar(&cursor, "cursor", "", "where to continue, as printed below the previous page")

	p.asking(cmd, nil, func(ctx context.Context, q *question, args []string) error {
		query := url.Values{"prefix": args, "cursor": {cursor}, "limit": {strconv.Itoa(limit)}}
		c := To(api.ListLocks).With(query.Encode()).Expecting("locks")
		return show(ctx, q, c, func(page *api.LockPage) error {
			heldLocks(q.Stdout, page, q.nodeNames(ctx), q.colours())
			return nil
		})
	})
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) > 1 {
			return takes(cmd.Use, "at most one prefix")(cmd, args)
		}
		return nil
	}
	return cmd
}

// ownerWidth is how much of an owner is shown. Most are random.
const ownerWidth = 24

// heldLocks prints a page for people. Names are whole, for release takes them.
func heldLocks(w io.Writer, page *api.LockPage, named func(node string) string, p paint) {
	type lock = kv.LockStatus
	list := columns[lock]{of: page.Locks}
	list.add("LOCK", func(l *lock) cell { return plain(l.Name) })
	list.add("OWNER", func(l *lock) cell { return excerpt(l.Owner, ownerWidth) })
	list.add(">HELD", func(l *lock) cell { return plain(age(page.Now, &l.Since)) })
	list.add(">EXPIRES", func(l *lock) cell { return plain(expiry(l)) })
	list.add("TIED", func(l *lock) cell {
		if l.Tied {
			return plain("yes")
		}
		return plain("no")
	})
	list.add("HOLDER", func(l *lock) cell { return holderCell(l.Holder) })
	list.add("NODE", func(l *lock) cell { return plain(dash(named(l.Node))) })
	list.add("TAKEN BY", func(l *lock) cell { return excerpt(originOf(l.Origin), 100) })

	if len(page.Locks) > 0 {
		table(w, p, list.header, list.rows)
	}
	if page.Cursor != "" {
		p.line(w, dim, "there may be more: add --cursor %s", clean(page.Cursor))
	} else if len(page.Locks) == 0 {
		p.line(w, dim, "no lock")
	}
}

// holderCell says whether a holder still runs. An older node does not tell.
func holderCell(state kv.HolderState) cell {
	switch state {
	case kv.HolderRunning:
		return plain(string(state))
	case kv.HolderEnded:
		return cell{string(state), yellow}
	}
	return cell{string(kv.HolderUnknown), dim}
}

// expiry says when a lock expires, such as "in 3m".
func expiry(l *kv.LockStatus) string {
	if l.ExpiresIn == nil {
		return "never"
	}
	return "in " + age(l.Since.Add(time.Duration(*l.ExpiresIn*float64(time.Second))), &l.Since)
}

func (p *program) lockRelease() *cobra.Command {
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

	return p.asking(cmd, []string{lockArg}, func(ctx context.Context, q *question, args []string) error {
		l, err := q.holder(ctx, args[0])
		if err != nil {
			return err
		}
		l.Holder = holderState(ctx, q, l)
		name, holder := clean(l.Name), describeHolder(l, q.nodeNames(ctx)(l.Node), q.now())

		if !yes && q.screen(q.Stderr) {
			what := fmt.Sprintf("release lock %s, held %s?", name, holder)
			if err := q.confirm(ctx, what, "nothing was released"); err != nil {
				return err
			}
		}
		if err := q.forceRelease(ctx, l); err != nil {
			return err
		}
		return q.report(l, "%s is released: it was held %s\n", name, holder)
	})
}

// holder returns a lock, or fails if it is free.
func (q *question) holder(ctx context.Context, name string) (*kv.LockStatus, error) {
	c := To(api.GetLock).With(url.Values{"name": {name}}.Encode()).Expecting("clock")
	doc, err := fetch(ctx, q.node, c)
	if err == nil && doc.Lock == nil {
		err = fmt.Errorf(`nobody holds the lock %s: "pogod lock ls" lists those that are held`, clean(name))
	}
	return doc.Lock, err
}

// holderState says whether the holder of a lock still runs. Only the list has that.
func holderState(ctx context.Context, q *question, l *kv.LockStatus) kv.HolderState {
	query := url.Values{"prefix": {l.Name}, "limit": {"1"}}
	page, err := fetch(ctx, q.node, To(api.ListLocks).With(query.Encode()))
	if err != nil || len(page.Locks) == 0 || page.Locks[0].Fence != l.Fence {
		return kv.HolderUnknown
	}
	return page.Locks[0].Holder
}

// forceRelease frees a lock if it still has that holder.
func (q *question) forceRelease(ctx context.Context, l *kv.LockStatus) error {
	c := To(api.ForceReleaseLock).Expecting("clock")
	c = c.Sending(api.LockForceRelease{Name: l.Name, Fence: api.Fence(l.Fence)})
	doc, err := fetch(ctx, q.node, c)
	if err == nil && !doc.OK {
		err = fmt.Errorf("nothing was released: the lock %s has become free, or has another holder by now",
			clean(l.Name))
	}
	return err
}

// describeHolder completes "held ...", in one clean line.
func describeHolder(l *kv.LockStatus, node string, now time.Time) string {
	text := fmt.Sprintf("for %s by owner %s on node %s", age(now, &l.Since), l.Owner, dash(node))
	if l.Origin != nil {
		text += ", from " + originOf(l.Origin)
	}
	switch l.Holder {
	case kv.HolderRunning:
		text += ", which still runs"
	case kv.HolderEnded:
		text += ", which has ended"
	}
	return clean(text)
}
