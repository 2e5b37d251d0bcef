package api

// The operations of WebSocket apps.
var (
	PublishEvent = post[Event, Published](v1+"/apps/{app}/events", Operators|App, Route{
		ID: "publishEvent", Tag: "events", Summary: "Publish an event to all its channels, or to none",
		Example: `{"channels":["orders"],"event":"shipped","data":"{\"id\":7}"}`,
		Routine: true, MaxBody: LongBody, Problems: []int{400, 404, 413},
	})
	ListApps = get[AppList](v1+"/apps", Readers, Route{
		ID: "listApps", Tag: "events", Summary: "List the WebSocket apps of the cluster",
		Description: "The answer may be one second old, and one second older for each 10,000 channels.",
		Relayed:     true,
	})
	ListChannels = get[ChannelList](v1+"/apps/{app}/channels", Readers, Route{
		ID: "listChannels", Tag: "events", Summary: "List the largest channels of an app in the cluster",
		Description: "A channel is listed only if it is among the largest on some node.",
		Query:       []Parameter{byMatch, limit("How many channels.", 100)},
		Relayed:     true, Problems: []int{400, 404},
	})
)

// Event is an event for the sockets of an app. nil marks a value that is missing, which is an error.
type Event struct {
	Channels []*string `json:"channels" schema:"maxItems: 100000, items: {maxLength: 256}"`
	Event    *string   `json:"event" schema:"maxLength: 200"`
	Data     *string   `json:"data"`                                     // JSON, of at most [websocket] max_event_bytes
	Except   string    `json:"except,omitempty"`                         // the id of a socket that does not get it
	Base64   bool      `json:"base64,omitempty" schema:"default: false"` // the data is in base64
}

// Published is the answer to an event.
type Published struct {
	App      string `json:"app"`
	Channels int    `json:"channels"` // how many were named
}

// AppList is the answer of ListApps. It covers the whole cluster.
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
