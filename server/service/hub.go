package service

import (
	"slices"

	"pogod/internal/lists"
	"pogod/phpext/functions"
	"pogod/server/admin"
	"pogod/wshub"
)

// HubAPI publishes events, and shows the apps and channels of all nodes.
type HubAPI struct {
	Hub    *wshub.Hub // nil without a [[websocket.app]]
	AppIDs []string   // in the order of the configuration
}

// Publish implements admin.Application.
func (h HubAPI) Publish(e admin.Event) (code int, err error) {
	err = wshub.ErrNoApp
	if h.Hub != nil {
		err = h.Hub.Publish(wshub.Message{
			App: []byte(e.App), Channels: lists.Map(e.Channels, func(name string) []byte { return []byte(name) }),
			Event: []byte(e.Name), Data: e.Data, Except: []byte(e.Except),
		})
	}
	return int(functions.PublishCode(err)), err
}

// Apps implements admin.Views.
func (h HubAPI) Apps() (doc admin.AppList) {
	for _, id := range h.AppIDs {
		s := h.Hub.Apps()[id].Survey("", 0)
		doc.Apps = append(doc.Apps, admin.AppSize{
			ID: id, Connections: s.Connections, Channels: s.Total, Estimated: s.Estimated,
		})
		doc.Unanswered = append(doc.Unanswered, s.Unanswered...)
	}
	slices.Sort(doc.Unanswered)
	doc.Unanswered = slices.Compact(doc.Unanswered)
	return doc
}

// Channels implements admin.Views.
func (h HubAPI) Channels(app, match string, limit int) (_ admin.ChannelList, known bool) {
	if h.Hub == nil || h.Hub.Apps()[app] == nil {
		return admin.ChannelList{}, false
	}
	s := h.Hub.Apps()[app].Survey(match, limit)
	return admin.ChannelList{
		Channels: lists.Map(s.Largest, func(c wshub.ChannelSize) admin.Channel { return admin.Channel(c) }),
		Total:    s.Total, Estimated: s.Estimated, Unanswered: s.Unanswered,
	}, true
}
