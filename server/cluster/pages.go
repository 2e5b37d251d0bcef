package cluster

import (
	"context"
	"errors"

	"pogod/internal/command"
)

// Pages asks another member about the pages that it has served. This package looks into neither question nor answer.
// It fails as Report does.
func (c *Cluster) Pages(ctx context.Context, node string, question []byte) ([]byte, error) {
	pc := c.connTo(node)
	if pc == nil {
		return nil, declined("it cannot be reached")
	}

	a, err := pc.requestOf(appendBytes(newFrame(opPages, len(question)+4), question)).wait(ctx)
	if errors.Is(err, command.ErrHeldBack) {
		return nil, declined("nodes tell each other of their pages only once all of them run this pogod, " +
			"and none has a lower [node] feature_level")
	}
	return []byte(a.text), err
}

// answerPages is the work of opPages.
func (c *Cluster) answerPages(question []byte) (answer, error) {
	pages, err := c.services.Pages(question)
	if err != nil {
		return answer{}, declined("%v", err)
	}
	return answer{text: string(pages)}, nil
}
