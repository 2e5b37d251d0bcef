package channels

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"pogod/internal/jsontext"
	"pogod/internal/lists"
	"pogod/phpext/functions"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/wshub"
)

// Hub is what the handlers need of wshub.Hub.
type Hub interface {
	Publish(m wshub.Message) error
}

// Apps is what the handlers need of an AppSurvey.
type Apps interface {
	Apps() api.AppList
	Channels(app, match string, limit int) (_ api.ChannelList, known bool)
}

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		call.WithReader(api.PublishEvent, call.FromBody(readEvent), s.publish),
		call.Encoded(api.ListApps, s.appList),
		call.Encoded(api.ListChannels, s.channelList),
	}
}

// maxChannels bounds the channels of one event. Decoded, each takes many times its bytes.
const maxChannels = 100_000

// publishStatus has the status for the codes of the WebSocket functions that are not temporary.
var publishStatus = map[int]int{
	1: fasthttp.StatusNotFound,
	2: fasthttp.StatusBadRequest,
	3: fasthttp.StatusBadRequest,
	4: fasthttp.StatusRequestEntityTooLarge,
	5: fasthttp.StatusBadRequest,
}

func (s *subject) publish(c *call.Call, event wshub.Message) (api.Published, error) {
	event.App = []byte(c.Name)
	err := wshub.ErrNoApp
	if s.Hub != nil {
		err = s.Hub.Publish(event)
	}
	if err == nil {
		return api.Published{App: c.Name, Channels: len(event.Channels)}, nil
	}

	code := int(functions.PublishCode(err))
	status, lasts := publishStatus[code]
	if errors.Is(err, wshub.ErrTooWide) {
		status, lasts = fasthttp.StatusRequestEntityTooLarge, true
	}
	p := call.NewProblem(cmp.Or(status, fasthttp.StatusServiceUnavailable), fmt.Sprintf("%s: %v", c.Subject, err))
	if !lasts {
		p.RetryAfter = 1
	}
	return api.Published{}, p.WithCode(code, err)
}

// readEvent reads the body of an event.
func readEvent(body []byte) (e wshub.Message, err error) {
	const form = `the body must be an object {"channels":["..."],"event":"...","data":"JSON in a string"} in UTF-8, ` +
		`and may have "except" and "base64"`
	var doc api.Event
	tooMany := fmt.Errorf("an event may have at most %d channels: use several requests", maxChannels)
	if jsontext.HasMoreValues(body, maxChannels+10) { // five members
		return e, tooMany
	}

	switch {
	case !utf8.Valid(body) || !call.Strictly(body, &doc),
		doc.Channels == nil || slices.Contains(doc.Channels, nil) || doc.Event == nil || doc.Data == nil:
		return e, errors.New(form)
	case jsontext.HasLoneSurrogate(body):
		return e, call.LoneSurrogate("the body")
	case len(doc.Channels) > maxChannels:
		return e, tooMany
	}

	e = wshub.Message{Event: []byte(*doc.Event), Except: []byte(doc.Except)}
	for _, name := range doc.Channels {
		e.Channels = append(e.Channels, []byte(*name))
	}
	e.Data, err = call.Decoded("data", []byte(*doc.Data), doc.Base64)
	return e, err
}

func (s *subject) appList(c *call.Call) (call.JSON[api.AppList], error) {
	return call.Show(c, s.Views, call.View{}, func() (api.AppList, time.Duration, error) {
		doc, channels := s.Apps.Apps(), 0
		for _, a := range doc.Apps {
			channels += a.Channels
		}
		doc.Apps, doc.Unanswered = lists.OrEmpty(doc.Apps), lists.OrEmpty(doc.Unanswered)
		return doc, channelsGoodFor(channels), nil
	})
}

func (s *subject) channelList(c *call.Call) (call.JSON[api.ChannelList], error) {
	match, limit := "", uint64(call.DefaultPage)
	if err := cmp.Or(call.ReadMatch(c, &match), call.ReadLimit(c, &limit)); err != nil {
		return nil, err
	}

	search := fmt.Sprintf("%q %q %d", c.Name, match, limit)
	return call.Show(c, s.Views, call.View{Search: search}, func() (api.ChannelList, time.Duration, error) {
		doc, known := s.Apps.Channels(c.Name, match, int(limit))
		if !known {
			return doc, 0, call.Fail(fasthttp.StatusNotFound, "%s: no [[websocket.app]] has this id; %s lists them",
				c.Subject, api.ListApps.Path)
		}
		doc.Channels, doc.Unanswered = lists.OrEmpty(doc.Channels), lists.OrEmpty(doc.Unanswered)
		return doc, channelsGoodFor(doc.Total), nil
	})
}

// channelsGoodFor is how old a view of so many channels may be. Counting reads them all.
func channelsGoodFor(channels int) time.Duration {
	return call.FreshFor + time.Duration(channels)*call.FreshFor/10_000
}
