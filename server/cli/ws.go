package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/config"
	"pogod/wshub"
)

func wsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ws",
		Short: "Show the channels of the WebSocket hub, and publish to them",
		Long: `These commands call the WebSocket hub of a running node, as a Pusher SDK does. They send
HTTP requests to [websocket] listen, signed with the secret of a [[websocket.app]]. So
they need the node's configuration and secrets. The node answers for the whole cluster.`,
		Example: `  pogod ws channels
  pogod ws top
  pogod ws publish orders created '{"id":7}'`,
	}

	return console.Group(cmd, wsChannelsCommand(con), wsPublishCommand(con), wsTopCommand(con))
}

// hubClient calls a hub's HTTP API for one command.
type hubClient struct {
	*console.Console
	options config.Options
	id      string // of the application; "" is the first
	app     wshub.App
	at      *remote.Target

	unanswered []string // nodes whose sockets are missing in the answers so far
}

// askingHub adds the flags that select the hub and the app to cmd, and makes cmd run f with a client for them.
func askingHub(
	con *console.Console, cmd *cobra.Command, f func(context.Context, *hubClient, []string) error,
) *cobra.Command {
	q := &hubClient{Console: con}
	cmd.ValidArgsFunction = cobra.NoFileCompletions
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := q.find(cmd); err != nil {
			return err
		}
		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()
		defer q.warnUnanswered(q.Stderr)
		return f(ctx, q, args)
	}

	cmd.Flags().StringVar(&q.options.File, "config", "",
		"configuration `file` of the node (default pogod.toml, if there is one)")
	_ = cmd.MarkFlagFilename("config", "toml") // fails only for a flag that does not exist
	cmd.Flags().StringVar(&q.id, "app-id", "", "`id` of the application (default the first one)")
	return cmd
}

// find finds the hub and the application in the configuration.
func (q *hubClient) find(cmd *cobra.Command) error {
	q.options.Secrets, q.options.Included = true, true
	c, err := local.LoadPart(local.OrMachine(q.options))
	if err != nil {
		return err
	}

	w := c.Websocket
	if len(w.Apps) == 0 {
		return console.Usage("%s has no [[websocket.app]]: name the node's configuration with --config", origin(c))
	}
	i := slices.IndexFunc(w.Apps, func(a config.WebsocketApp) bool { return q.id == "" || a.ID == q.id })
	if i < 0 {
		return console.Usage("%s has no [[websocket.app]] with the id %q: use an id such as %q",
			origin(c), q.id, w.Apps[0].ID)
	}
	if _, port, _ := net.SplitHostPort(w.Listen); port == "0" {
		return console.Usage("[websocket] listen = %q picks any free port: set a fixed port to use this command",
			w.Listen)
	}

	q.app = wshub.App(w.Apps[i])
	q.at, err = new(remote.Endpoint).Local(cmd, config.Admin{Listen: w.Listen, TLS: w.TLS})
	return err
}

// ask makes a signed request and reads its answer. The hub has Pusher's API, whose routes are not in package api.
func (q *hubClient) ask(ctx context.Context, c remote.Request, query url.Values, into any) error {
	c.Method = cmp.Or(c.Method, http.MethodGet)
	c.Path = "/apps/" + q.app.ID + "/" + c.Path
	q.app.SignRequest(c.Method, c.Path, query, c.Body, q.Now())

	ctx, cancel := context.WithTimeout(ctx, remote.ShortTimeout)
	defer cancel()
	c.Query = query.Encode()
	r, err := remote.Send(ctx, q.at, c)
	if err != nil && c.Method == http.MethodPost && !remote.DialFailed(err) {
		return fmt.Errorf("the hub at %s got the request but did not answer (%s): it may have published the event, "+
			"or may still do so", q.at, terminal.Line(remote.Cause(err).Error()))
	}
	if err != nil {
		return console.NoNode(`no hub answers at %s (%s): `+
			`start the node with "pogod serve", or name its configuration with --config`,
			q.at, terminal.Line(remote.Cause(err).Error()))
	}
	defer func() { _ = r.Body.Close() }() // it was read to its end, or failed

	answer, err := io.ReadAll(io.LimitReader(r.Body, remote.MaxAnswer))
	if err != nil {
		return err
	}
	if r.StatusCode != http.StatusOK {
		return fmt.Errorf("the hub at %s answers %d: %s", q.at, r.StatusCode,
			terminal.Line(strings.TrimSpace(string(answer))))
	}

	var nodes struct{ Unanswered []string }
	if err := cmp.Or(json.Unmarshal(answer, into), json.Unmarshal(answer, &nodes)); err != nil {
		return fmt.Errorf("the server at %s is not a pogod hub: %w", q.at, err)
	}
	q.unanswered = append(q.unanswered, nodes.Unanswered...)
	return nil
}

// warnUnanswered names the nodes that did not answer since its last call.
func (q *hubClient) warnUnanswered(w io.Writer) {
	if len(q.unanswered) > 0 {
		slices.Sort(q.unanswered)
		names := terminal.Line(strings.Join(slices.Compact(q.unanswered), ", "))
		fmt.Fprintf(w, "no answer from %s: sockets there are not counted; see \"pogod cluster members\"\n", names)
	}
	q.unanswered = nil
}

// hubChannel is a channel with subscribers.
type hubChannel struct {
	Name        string `json:"name"`
	Subscribers int    `json:"subscription_count"`
	Users       *int   `json:"user_count"` // nil except on a presence channel
}

// channels returns the channels that have subscribers, sorted by name.
func (q *hubClient) channels(ctx context.Context) ([]hubChannel, error) {
	var all, present struct{ Channels map[string]hubChannel }
	counts := url.Values{"info": {"subscription_count"}}
	if err := q.ask(ctx, remote.Request{Path: "channels"}, counts, &all); err != nil {
		return nil, err
	}
	presence := url.Values{"info": {"user_count"}, "filter_by_prefix": {"presence-"}}
	if err := q.ask(ctx, remote.Request{Path: "channels"}, presence, &present); err != nil {
		return nil, err
	}

	list := make([]hubChannel, 0, len(all.Channels))
	for name, c := range all.Channels {
		c.Name, c.Users = name, present.Channels[name].Users
		list = append(list, c)
	}
	slices.SortFunc(list, func(a, b hubChannel) int { return cmp.Compare(a.Name, b.Name) })
	return list, nil
}

// hubChannels prints channels for people.
func hubChannels(w io.Writer, list []hubChannel, p view.Paint) {
	if len(list) == 0 {
		p.Line(w, view.Dim, "no channel has subscribers")
		return
	}
	var rows [][]view.Cell
	for _, c := range list {
		users := view.Plain("")
		if c.Users != nil {
			users = view.Plain(fmt.Sprint(*c.Users))
		}
		rows = append(rows, []view.Cell{view.Plain(c.Name), view.Plain(fmt.Sprint(c.Subscribers)), users})
	}
	view.Table(w, p, []string{"CHANNEL", ">SUBSCRIBERS", ">USERS"}, rows)
}

func wsChannelsCommand(con *console.Console) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "channels",
		Short: "List the channels that have subscribers",
		Long: `channels lists the channels of an application that have subscribers. It shows the number
of sockets, and for presence channels also the number of users.`,
		Example: `  pogod ws channels
  pogod ws channels --config /etc/pogod/pogod.toml --app-id shop --json`,
	}

	cmd.Flags().BoolVar(&asJSON, "json", false, "print a list in JSON")

	return askingHub(con, cmd, func(ctx context.Context, q *hubClient, _ []string) error {
		list, err := q.channels(ctx)
		if err != nil {
			return err
		}
		if asJSON {
			return json.NewEncoder(q.Stdout).Encode(list)
		}
		hubChannels(q.Stdout, list, q.Colours())
		return nil
	})
}

// topChannels is how many channels top shows.
const topChannels = 20

func wsTopCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "top",
		Short: "Watch the channels with the most subscribers",
		Long: `top shows how many sockets the application has and the 20 channels with the most
subscribers, and refreshes every second until you interrupt it.`,
		Example: `  pogod ws top
  pogod ws top --app-id shop`,
	}

	return askingHub(con, cmd, func(ctx context.Context, q *hubClient, _ []string) error {
		return con.Watch(ctx, false, func() ([]byte, error) {
			var sockets struct{ Connections int }
			if err := q.ask(ctx, remote.Request{Path: "connections"}, url.Values{}, &sockets); err != nil {
				return nil, err
			}
			list, err := q.channels(ctx)
			if err != nil {
				return nil, err
			}

			slices.SortStableFunc(list, func(a, b hubChannel) int { return cmp.Compare(b.Subscribers, a.Subscribers) })
			var b bytes.Buffer
			fmt.Fprintf(&b, "%s, %s\n\n", view.Counted(sockets.Connections, "socket"),
				view.Counted(len(list), "channel"))
			hubChannels(&b, list[:min(len(list), topChannels)], con.Colours())
			q.warnUnanswered(&b)
			return b.Bytes(), nil
		})
	})
}

func wsPublishCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "publish CHANNEL EVENT DATA",
		Short: "Publish an event to a channel",
		Long: `publish publishes an event to all subscribers of a channel. DATA can be any text.
If it is JSON, clients decode it.`,
		Example: `  pogod ws publish orders created '{"id":7}'
  pogod ws publish private-user-3 notice '"Back in five minutes"'`,
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) != 3 || args[0] == "" || args[1] == "" {
			return console.Usage(`%s needs a channel, an event and its data: "%[1]s --help" has examples`,
				cmd.CommandPath())
		}
		return nil
	}

	return askingHub(con, cmd, func(ctx context.Context, q *hubClient, args []string) (err error) {
		sent := map[string]string{"channel": args[0], "name": args[1], "data": args[2], "info": "subscription_count"}
		c := remote.Request{Method: http.MethodPost, Path: "events"}
		if c.Body, err = json.Marshal(sent); err != nil {
			return err
		}

		var got struct{ Channels map[string]hubChannel }
		if err := q.ask(ctx, c, url.Values{}, &got); err != nil {
			return err
		}
		return q.Printf("published to %s\n", view.Counted(got.Channels[args[0]].Subscribers, "subscriber"))
	})
}
