package admin

import (
	"context"
	"time"
)

// Views is what the dashboard shows of a node and its cluster. Its methods are called from many goroutines at once.
// They need no leader, and wait only a moment for other members.
type Views interface {
	// Shared returns the same Shared to all servers of the node.
	Shared() *Shared
	// QueuesSeen is Queues, but a node that lags may not show its latest changes.
	QueuesSeen(ctx context.Context) ([]Queue, error)
	// Situation returns what the overview needs beyond queues and nodes. Call it after QueuesSeen.
	Situation() (Situation, error)
	// Nodes returns the members with their reports, sorted by id.
	Nodes(ctx context.Context) []NodeView
	// Findings returns what "pogod doctor" finds, as far as a node can check itself often. queues are of QueuesSeen.
	Findings(ctx context.Context, queues []Queue) []Finding
	// Upcoming says in which steps from a time on each schedule has a slot to come, sorted by name.
	Upcoming(ctx context.Context, from time.Time, step time.Duration, steps int) ([]UpcomingSlots, error)

	// Apps and Channels ask the hubs of all nodes. One that has frozen holds them up for two seconds.
	Apps() AppList
	// Channels lists the largest of those whose names in lower case contain match. known is false for an unknown app.
	Channels(app, match string, limit int) (_ ChannelList, known bool)
}

// The paths of the views. All take GET.
const (
	OverviewPath = "/api/v1/overview"
	NodesPath    = "/api/v1/nodes"
	DoctorPath   = "/api/v1/doctor"
	UpcomingPath = SchedulesPath + "/upcoming"
	AppsPath     = "/api/v1/apps"
)

func (s *Server) viewRoutes() []route {
	return []route{
		{"GET", OverviewPath, readers, statusTimeout, s.overview},
		{"GET", NodesPath, readers, statusTimeout, s.nodeList},
		{"GET", DoctorPath, readers, statusTimeout, s.doctor},
		{"GET", UpcomingPath, readers, statusTimeout, s.upcoming},
		{"GET", AppsPath, readers, statusTimeout, s.appList},
		{"GET", anApp + "/channels", readers, statusTimeout, s.channelList},
	}
}

// Findings is the answer of DoctorPath.
type Findings struct {
	At       time.Time `json:"at"`
	Findings []Finding `json:"findings"` // the most basic first
}

// Finding is what one check of "pogod doctor" has found.
type Finding struct {
	Check  string `json:"check"`
	Level  string `json:"level"` // "ok", "warning" or "problem"
	Text   string `json:"text"`
	Advice string `json:"advice"` // what to do; "" for ok
}

func (s *Server) doctor(c *call) (any, error) {
	queues, err := s.seenQueues(c.ctx)
	if err != nil {
		return nil, err
	}
	return s.show(c, view{version: queues.reading, build: func() (any, time.Duration, error) {
		return Findings{time.Now().UTC(), list(s.service.Findings(c.ctx, queues.all))}, freshFor, nil
	}})
}

// Upcoming is the answer of UpcomingPath: 24 hours, from the start of this quarter of an hour on.
type Upcoming struct {
	From      int64           `json:"from"` // unix seconds
	Step      int             `json:"step"` // seconds
	Schedules []UpcomingSlots `json:"schedules"`
}

// UpcomingSlots says when a schedule has slots.
type UpcomingSlots struct {
	Name     string `json:"name"`
	Count    int    `json:"count"`
	More     bool   `json:"more"`     // count is a lower bound
	Quarters string `json:"quarters"` // a character for each step: 1 if it has a slot, else 0
}

const (
	quarter        = 15 * time.Minute
	quartersPerDay = 96
	// goodPerSlot keeps an answer the longer, the more it has cost. Slots change only with their schedules.
	goodPerSlot = time.Millisecond
)

func (s *Server) upcoming(c *call) (any, error) {
	return s.show(c, view{version: changes.Load(), build: func() (any, time.Duration, error) {
		from := time.Now().Truncate(quarter)
		all, err := s.service.Upcoming(c.ctx, from, quarter, quartersPerDay)

		good := freshFor
		for _, x := range all {
			good += time.Duration(x.Count) * goodPerSlot
		}
		return Upcoming{from.Unix(), int(quarter.Seconds()), list(all)}, good, refused("the schedules", err)
	}})
}
