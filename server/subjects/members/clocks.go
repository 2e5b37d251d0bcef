package members

import (
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/raftfsm/leader"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
)

func (s *subject) clock(*call.Call) (api.Clock, error) {
	clock := s.Clock()
	clock.Nodes = lists.OrEmpty(clock.Nodes)
	return clock, nil
}

func (s *subject) resetClock(c *call.Call) (api.ClockReset, error) {
	r, err := s.ResetClock(c.Ctx)
	if errors.Is(err, leader.ErrNotReset) {
		return api.ClockReset{}, call.Fail(fasthttp.StatusConflict, "%v", err)
	}
	if err != nil {
		return api.ClockReset{}, fmt.Errorf("cluster time may not have been set back: %w", err)
	}

	s.Log.Info("cluster time was set back by a request to the admin endpoint", "by", r.Back)
	return api.ClockReset{BackMS: r.Back.Milliseconds(), Time: r.To.UTC()}, nil
}

var (
	timeAhead = &subjects.Kind{
		Name: "time_ahead", View: "cluster", IsShared: true,
		Over: "cluster time is no longer ahead of the clocks by more than an hour",
	}
	// While a node that starts knows only two of three clocks, either may be the wrong one.
	clockOff = &subjects.Kind{Name: "clock_off", View: "cluster", Patience: 3 * time.Second}
)

// farAhead is how far cluster time may be ahead of the clocks before the node warns: a clock was wrong, and time would
// run at half speed for hours.
const farAhead = time.Hour

func ofClocks(c api.Clock) (all []subjects.Problem) {
	if ahead := time.Duration(c.AheadMS) * time.Millisecond; ahead > farAhead {
		all = append(all, subjects.Problem{
			Kind: timeAhead, Advice: `"pogod cluster clock --reset" sets it back`,
			Text: fmt.Sprintf("cluster time is %s ahead of the clocks and runs at half speed until they catch up",
				ahead.Round(time.Second)),
		})
	}

	for _, k := range c.Nodes {
		if k.OffsetMS == nil {
			continue
		}
		off := time.Duration(*k.OffsetMS * float64(time.Millisecond))
		uncertain := time.Duration(k.ErrorMS * float64(time.Millisecond))
		if off.Abs()-uncertain <= api.ClockOff {
			continue
		}

		which, direction := "node "+k.Node, "ahead of"
		if k.Self {
			which = "this node"
		}
		if off < 0 {
			direction = "behind"
		}
		all = append(all, subjects.Problem{
			Kind: clockOff, Name: k.Node, Advice: "set it, and keep it right with NTP",
			Text: fmt.Sprintf("the clock of %s is %s %s the median of the voters' clocks",
				which, off.Abs().Round(100*time.Millisecond), direction),
		})
	}
	return all
}
