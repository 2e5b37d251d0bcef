package admin

import (
	"cmp"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"
)

// AppList is the answer of AppsPath. It covers the whole cluster.
type AppList struct {
	Apps       []AppSize `json:"apps"`       // in the order of the configuration
	Unanswered []string  `json:"unanswered"` // nodes whose sockets are not counted
}

// AppSize is one [[websocket.app]].
type AppSize struct {
	ID          string `json:"id"`
	Connections int64  `json:"connections"`
	Channels    int    `json:"channels"`  // with a subscriber
	Estimated   bool   `json:"estimated"` // channels may be off by a few percent
}

// ChannelList is the answer to GET .../channels. It covers the whole cluster.
type ChannelList struct {
	Channels   []Channel `json:"channels"`   // the largest first
	Total      int       `json:"total"`      // that match
	Estimated  bool      `json:"estimated"`  // total may be off by a few percent
	Unanswered []string  `json:"unanswered"` // nodes whose sockets are not counted
}

// Channel is a channel with subscribers.
type Channel struct {
	Name        string `json:"name"`
	Kind        string `json:"kind"` // "public", "private", "presence" or "encrypted"
	Subscribers int    `json:"subscribers"`
	Users       *int   `json:"users"` // null unless it is a presence channel
}

// channelsGoodFor is how old a view of so many channels may be. Counting reads them all.
func channelsGoodFor(channels int) time.Duration {
	return freshFor + time.Duration(channels)*freshFor/10_000
}

func (s *Server) appList(c *call) (any, error) {
	return s.show(c, view{build: func() (any, time.Duration, error) {
		doc, channels := s.service.Apps(), 0
		for _, a := range doc.Apps {
			channels += a.Channels
		}
		return AppList{list(doc.Apps), list(doc.Unanswered)}, channelsGoodFor(channels), nil
	}})
}

func (s *Server) channelList(c *call) (any, error) {
	match, limit := "", uint64(defaultPage)
	if err := cmp.Or(c.readMatch(&match), c.readLimit(&limit)); err != nil {
		return nil, err
	}

	search := fmt.Sprintf("%q %q %d", c.name, match, limit)
	return s.show(c, view{search: search, build: func() (any, time.Duration, error) {
		doc, known := s.service.Channels(c.name, match, int(limit))
		if !known {
			return nil, 0, fail(fasthttp.StatusNotFound, "%s: no [[websocket.app]] has this id; %s lists them",
				c.subject, AppsPath)
		}
		doc.Channels, doc.Unanswered = list(doc.Channels), list(doc.Unanswered)
		return doc, channelsGoodFor(doc.Total), nil
	}})
}
