package wshub

import (
	"cmp"
	"encoding/json"
	"regexp"
	"strings"

	"github.com/valyala/fasthttp"
)

// The calls of the HTTP API that publish events.

// apiEvent is an event as it is posted, alone or in a batch.
type apiEvent struct {
	Name     string          `json:"name"`
	Data     json.RawMessage `json:"data"` // a string, which usually contains JSON
	Channel  string          `json:"channel"`
	Channels []string        `json:"channels"`
	SocketID string          `json:"socket_id"`
	Info     string          `json:"info"`
}

// eventIn reads the parameters of an event from a query.
func eventIn(query *fasthttp.Args) (e apiEvent) {
	for key, value := range query.All() {
		switch strings.ToLower(string(key)) {
		case "name":
			e.Name = string(value)
		case "data":
			e.Data = appendString(nil, value)
		case "channel":
			e.Channel = string(value)
		case "channels[]":
			e.Channels = append(e.Channels, string(value))
		case "socket_id":
			e.SocketID = string(value)
		case "info":
			e.Info = string(value)
		}
	}
	return e
}

// anySocketID matches the id of a socket at any Pusher server. A page may still be connected to another one.
var anySocketID = regexp.MustCompile(`^\d+\.\d+$`)

// posts checks an event and appends one post for each of its channels. It leaves all of them in Channels.
func (e *apiEvent) posts(a *LiveApp, to []post) ([]post, error) {
	if e.Channel != "" {
		e.Channels = append(e.Channels, e.Channel)
	}
	if err := e.checkNames(a); err != nil {
		return nil, err
	}

	if len(e.Data) == 0 {
		return nil, invalid("an event has data")
	}
	data := unquote(e.Data)
	if limit := a.hub.cfg.MaxHTTPEventBytes; len(data) > limit {
		a.Reached(limitHTTPEventBytes, e.channel())
		return nil, refused(fasthttp.StatusRequestEntityTooLarge, "the data of an event have at most %d bytes", limit)
	}

	except, ok := parseSocketID([]byte(e.SocketID))
	if !ok && e.SocketID != "" && !anySocketID.MatchString(e.SocketID) {
		return nil, invalid("%q is no socket_id", clip(e.SocketID))
	}

	if len(to)+len(e.Channels) > maxPosts {
		a.Reached(limitRequest, "")
		return nil, invalid("the events of a request have at most %d channels together", maxPosts)
	}
	name, seen := []byte(e.Name), map[string]bool{}
	for i, c := range e.Channels {
		if !seen[c] {
			seen[c] = true
			to = append(to, post{channel: []byte(c), event: name, data: data, except: except, sameEvent: i > 0})
		}
	}
	return to, nil
}

// checkNames checks the name of an event, and its channels.
func (e *apiEvent) checkNames(a *LiveApp) error {
	if e.Name == "" || longer([]byte(e.Name), MaxEvent) {
		a.noteLongName(e.Name, MaxEvent)
		return invalid("an event has a name of 1 to %d characters", MaxEvent)
	}

	limit := a.hub.cfg.MaxEventChannels
	if len(e.Channels) > limit {
		a.Reached(limitEventChannels, e.Name)
	}
	if len(e.Channels) == 0 || len(e.Channels) > limit {
		return invalid("an event has 1 to %d channels", limit)
	}

	for _, c := range e.Channels {
		if kindOf(c) == nameless {
			a.noteLongName(c, MaxChannel)
			return invalid("%q is no name of a channel", clip(c))
		}
	}
	return nil
}

// channel is the channel that the info of a checked event in a batch is about.
func (e *apiEvent) channel() string { return cmp.Or(e.Channel, e.Channels[0]) }

// admit counts what decoding the request's events will take, unless they are too many.
func (a *LiveApp) admit(r apiRequest) error {
	items, events := countItems(r.body), a.hub.cfg.MaxBatchEvents
	if items > events+maxPosts {
		a.Reached(limitRequest, "")
		return invalid("a request has 1 to %d events, with at most %d channels together", events, maxPosts)
	}
	return a.noteFull(r.posts.takeToDecode(len(r.body), items+r.query.Len()), "")
}

// publish publishes all events or none.
func (a *LiveApp) publish(s *Posts, events []apiEvent) (err error) {
	infos := 0
	for i := range events {
		e := &events[i]
		if s.posts, err = e.posts(a, s.posts); err != nil {
			return err
		}
		if e.Info != "" {
			infos += len(e.Channels)
		}
	}

	if err := s.takeToAnswer(infos); err != nil {
		return a.noteFull(err, events[0].Name)
	}
	return a.noteFull(s.publish(), events[0].Name)
}

func (a *LiveApp) postEvent(r apiRequest) (answer, error) {
	if err := a.admit(r); err != nil {
		return nil, err
	}
	events := []apiEvent{eventIn(r.query)}
	e := &events[0]
	if len(r.body) > 0 { // its parameters replace those of the query
		if err := json.Unmarshal(r.body, e); err != nil {
			return nil, invalid("the body is no event: %v", err)
		}
	}

	if err := a.publish(r.posts, events); err != nil {
		return nil, err
	}
	if e.Info == "" {
		return answer{}, nil
	}

	all := a.ask(questionFor(e.Info, e.Channels...))
	channels := answer{}
	for _, name := range e.Channels {
		channels[name] = all.info(name, e.Info)
	}
	return all.answer(answer{"channels": channels}), nil
}

// decodeBatch returns the events of a batch, if it has neither none nor too many.
func (a *LiveApp) decodeBatch(body []byte) ([]apiEvent, error) {
	var b struct{ Batch []apiEvent }
	if err := json.Unmarshal(body, &b); err != nil {
		return nil, invalid("the body is no batch: %v", err)
	}

	limit := a.hub.cfg.MaxBatchEvents
	if len(b.Batch) > limit {
		a.Reached(limitBatchEvents, "")
	}
	if len(b.Batch) == 0 || len(b.Batch) > limit {
		return nil, invalid("a batch has 1 to %d events", limit)
	}
	return b.Batch, nil
}

func (a *LiveApp) postBatch(r apiRequest) (answer, error) {
	if err := a.admit(r); err != nil {
		return nil, err
	}
	batch, err := a.decodeBatch(r.body)
	if err != nil {
		return nil, err
	}
	if err := a.publish(r.posts, batch); err != nil {
		return nil, err
	}

	var names, attributes []string
	for _, e := range batch {
		if e.Info != "" {
			names, attributes = append(names, e.channel()), append(attributes, e.Info)
		}
	}
	if names == nil {
		return answer{}, nil
	}

	all := a.ask(questionFor(strings.Join(attributes, ","), names...))
	infos := make([]answer, len(batch))
	for i, e := range batch {
		if infos[i] = (answer{}); e.Info != "" {
			infos[i] = all.info(e.channel(), e.Info)
		}
	}
	return all.answer(answer{"batch": infos}), nil
}
