package admin

import (
	"time"

	"pogod/queue/queuejson"
)

// GroupList is the answer to GET .../groups.
type GroupList struct {
	Queue  string                  `json:"queue"`
	At     time.Time               `json:"at"`     // when they were read
	Total  uint64                  `json:"total"`  // the queue's groups, also those that only their rate keeps
	Groups []queuejson.GroupStatus `json:"groups"` // those with jobs or a hold, the largest first
}

// groupsFreshFor is how long a reading serves. It costs time for every group, so it serves longer the more there are.
func groupsFreshFor(groups uint64) time.Duration {
	const groupsASecond, mostSeconds = 10_000, 10
	return max(freshFor, time.Duration(min(groups/groupsASecond, mostSeconds))*time.Second)
}

func (s *Server) groups(c *call) (any, error) {
	limit := uint64(defaultPage)
	if err := c.readLimit(&limit); err != nil {
		return nil, err
	}

	// One reading serves every limit.
	doc, err := s.service.Shared().groups.Get(c.ctx, c.name, changes.Load(), func() (GroupList, time.Duration, error) {
		q, err := s.service.Queue(c.ctx, c.name)
		if err != nil {
			return GroupList{}, 0, err
		}
		largest, err := s.service.Groups(c.ctx, c.name, maxPage)
		total := max(q.Groups, uint64(len(largest))) // some may have come in between
		return GroupList{c.name, time.Now().UTC(), total, list(largest)}, groupsFreshFor(total), err
	})
	doc.Groups = doc.Groups[:min(len(doc.Groups), int(limit))]
	return doc, refused(c.subject, err)
}
