package admin

import "time"

// NoticesPath lists the incidents that are open.
const NoticesPath = "/api/v1/notices"

// Notices is the part of Service that knows the open incidents.
type Notices interface {
	// OpenNotices returns what the node found at its last check.
	OpenNotices() NoticeList
}

// NoticeList is the answer at NoticesPath.
type NoticeList struct {
	Configured bool     `json:"configured"` // this node has a webhook for notices
	Open       []Notice `json:"open"`       // the oldest first
}

// Notice is an incident that is not over.
type Notice struct {
	Kind    string    `json:"kind"`
	Subject string    `json:"subject"` // a queue, a schedule, a node or an outbox; "": the summary of further ones
	Since   time.Time `json:"since"`
	Text    string    `json:"text"` // plain
}

func (s *Server) noticeRoutes() []route {
	return []route{{"GET", NoticesPath, readers, statusTimeout, s.notices}}
}

func (s *Server) notices(*call) (any, error) { return s.service.OpenNotices(), nil }
