package queuecmd

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func forecastCommand(con *console.Console) *cobra.Command {
	var name console.OnceFlag
	cmd := &cobra.Command{
		Use:   "forecast",
		Short: "Say when each backlog will clear",
		Long: `forecast says when each queue will have no ready job left, if their number goes on
falling as in the last five minutes. It leaves out the rise with which a backlog began,
and does not foresee delayed jobs, such as those of a paused name. It needs about 20 seconds
of history, which only the 200 busiest queues have.`,
		Example: `  pogod queue forecast
  pogod queue forecast --queue mail --json | jq '.forecasts[0].clears_in'`,
	}
	cmd.Flags().Var(&name, "queue", "only this `queue`")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		query := url.Values{}
		remote.SetGiven(query, "queue", name)
		return ask.Render(ctx, q, remote.To(api.ListForecasts).With(query.Encode()).Expecting("forecasts"), forecasts)
	})
}

// forecasts prints them for people.
func forecasts(w io.Writer, doc *api.ForecastList, _ time.Time, p view.Paint) {
	if doc.Total == 0 {
		p.Line(w, view.Dim, "no job is ready")
		return
	}

	list := view.Columns[api.Forecast]{Of: doc.Forecasts}
	list.Add("QUEUE", func(f *api.Forecast) view.Cell { return view.Plain(f.Queue) })
	list.Add(">READY", func(f *api.Forecast) view.Cell { return view.Count(f.Pending, "") })
	list.Add("BACKLOG", func(f *api.Forecast) view.Cell { return view.Plain(outlook(f)) })
	list.Print(w, p)
	if more := doc.Total - len(doc.Forecasts); more > 0 {
		p.Line(w, view.Dim, "and %d more", more)
	}
}

func outlook(f *api.Forecast) string {
	switch {
	case f.ClearsIn != nil:
		return "clears in about " + view.Span(time.Duration(*f.ClearsIn)*time.Second)
	case f.PerMinute != nil:
		return fmt.Sprintf("grows by %.0f a minute", *f.PerMinute)
	case f.Outlook == api.OutlookSteady:
		return "hardly changes"
	case f.Outlook == api.OutlookUnserved:
		return "stays without a worker"
	case f.Outlook == api.OutlookUnknown:
		return "has too little history to tell"
	}
	return "stays while " + f.Outlook
}
