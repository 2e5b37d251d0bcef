package channels

import (
	"slices"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/wshub"
)

// AppSurvey shows the WebSocket apps and channels of all nodes. A node that has frozen holds it up for two seconds.
type AppSurvey struct {
	Hub    *wshub.Hub // nil without a [[websocket.app]]
	AppIDs []string   // in the order of the configuration
}

// Apps returns the size of each app.
func (a AppSurvey) Apps() (doc api.AppList) {
	for _, id := range a.AppIDs {
		s := a.Hub.Apps()[id].Survey("", 0)
		doc.Apps = append(doc.Apps, api.AppSize{
			ID: id, Connections: s.Connections, Channels: s.Total, Estimated: s.Estimated,
		})
		doc.Unanswered = append(doc.Unanswered, s.Unanswered...)
	}
	slices.Sort(doc.Unanswered)
	doc.Unanswered = slices.Compact(doc.Unanswered)
	return doc
}

// Channels lists the largest of those whose names in lower case contain match. known is false for an unknown app.
func (a AppSurvey) Channels(app, match string, limit int) (_ api.ChannelList, known bool) {
	if a.Hub == nil || a.Hub.Apps()[app] == nil {
		return api.ChannelList{}, false
	}
	s := a.Hub.Apps()[app].Survey(match, limit)
	return api.ChannelList{
		Channels: lists.Map(s.Largest, func(c wshub.ChannelSize) api.Channel { return api.Channel(c) }),
		Total:    s.Total, Estimated: s.Estimated, Unanswered: s.Unanswered,
	}, true
}
