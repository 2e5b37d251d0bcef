package queues

import (
	"testing"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/history"
)

func TestOnlyAFallingBacklogGetsATime(t *testing.T) {
	t.Parallel()
	at, falling := new(time.Now()), history.Trend{Change: -50, Seconds: 20}
	for want, c := range map[string]struct {
		queue api.Queue
		trend history.Trend
	}{
		api.OutlookClears:   {api.Queue{WaitingSince: at, Pending: 100}, falling},
		api.OutlookPaused:   {api.Queue{WaitingSince: at, Paused: true}, falling},
		api.OutlookHeld:     {api.Queue{WaitingSince: at, HeldUntil: at}, falling},
		api.OutlookUnserved: {api.Queue{WaitingSince: at, Queue: "alone"}, falling},
		api.OutlookParked:   {},
		api.OutlookGrows:    {api.Queue{WaitingSince: at}, history.Trend{Change: 9, Seconds: 20}},
		api.OutlookSteady:   {api.Queue{WaitingSince: at}, history.Trend{Seconds: 90}},
		api.OutlookUnknown:  {api.Queue{WaitingSince: at}, history.Trend{Seconds: 20}},
	} {
		got := forecastOf(&c.queue, c.trend, []string{"alone"})
		hasTime := got.ClearsIn != nil
		if got.Outlook != want || hasTime != (want == api.OutlookClears) || hasTime && *got.ClearsIn != 40 {
			t.Errorf("%+v, want %s", got, want)
		}
	}
}

func TestABacklogOfHeldGroupsGetsNoTime(t *testing.T) {
	t.Parallel()
	held := api.Queue{WaitingSince: new(time.Now()), Pending: 100, WaitsFor: queue.ForGroupHold}
	got := forecastOf(&held, history.Trend{Change: -50, Seconds: 20}, nil)
	if got.Outlook != api.OutlookHeld || got.ClearsIn != nil {
		t.Errorf("%+v, want held", got)
	}
}
