package queues

import (
	"cmp"
	"math"
	"slices"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
)

// forecasts says when backlogs will clear.
func (s *subject) forecasts(c *call.Call) (call.JSON[api.ForecastList], error) {
	var name string
	aName := func(text string) (string, bool) { return text, text != "" }
	if err := call.ReadOnce(c, "queue", "the name of a queue", &name, aName); err != nil {
		return nil, err
	}
	if name != "" {
		q, err := s.Status.Queue(c.Ctx, name)
		if err != nil {
			return nil, call.Refused("queue "+name, err)
		}
		return call.Encode(s.forecastsOf([]*api.Queue{&q}), nil)
	}

	seen, err := s.seenQueues(c.Ctx)
	if err != nil {
		return nil, err
	}
	return call.Show(c, s.Views, call.View{Version: seen.reading}, func() (api.ForecastList, time.Duration, error) {
		return s.forecastsOf(seen.byName), call.FreshFor, nil
	})
}

func (s *subject) forecastsOf(queues []*api.Queue) api.ForecastList {
	waiting := slices.DeleteFunc(slices.Clone(queues), func(q *api.Queue) bool { return q.Pending == 0 })
	slices.SortStableFunc(waiting, func(a, b *api.Queue) int { return cmp.Compare(b.Pending, a.Pending) })

	doc := api.ForecastList{Forecasts: []api.Forecast{}, Total: len(waiting)}
	trendOf, unserved := s.History.Trends(), s.Unserved()
	for _, q := range waiting[:min(len(waiting), history.MaxRows)] {
		doc.Forecasts = append(doc.Forecasts, forecastOf(q, trendOf(q.Queue, q.Pending), unserved))
	}
	return doc
}

// forecastOf takes a queue that has ready jobs.
func forecastOf(q *api.Queue, trend history.Trend, unserved []string) api.Forecast {
	f := api.Forecast{Queue: q.Queue, Pending: q.Pending}
	perMinute := func() *float64 { return new(math.Round(trend.Change/trend.Seconds*600) / 10) }

	switch {
	case q.Paused:
		f.Outlook = api.OutlookPaused
	case q.HeldUntil != nil || q.WaitsFor == queue.ForGroupHold:
		f.Outlook = api.OutlookHeld
	case slices.Contains(unserved, q.Queue):
		f.Outlook = api.OutlookUnserved
	case trend.Change < 0:
		f.Outlook = api.OutlookClears
		f.PerMinute = perMinute()
		f.ClearsIn = new(math.Ceil(float64(q.Pending) * trend.Seconds / -trend.Change))
	case q.WaitingSince == nil: // only a parked queue hides its wait
		f.Outlook = api.OutlookParked
	case trend.Change > 0:
		f.Outlook = api.OutlookGrows
		f.PerMinute = perMinute()
	case trend.Seconds >= time.Minute.Seconds():
		f.Outlook = api.OutlookSteady
	default:
		f.Outlook = api.OutlookUnknown
	}
	return f
}
