package cluster

import (
	"context"
	"errors"

	"pogod/internal/command"
)

// Inquire asks another member what its PHP processes do now. This package looks neither into the question nor into the
// answer. It fails with ErrDeclined when that node cannot be reached or is still starting, and while not all members
// know the request.
func (c *Cluster) Inquire(ctx context.Context, node string, question []byte) ([]byte, error) {
	pc := c.connTo(node)
	if pc == nil {
		return nil, declined("it cannot be reached")
	}

	a, err := pc.requestOf(appendBytes(newFrame(opInquire, len(question)+8), question)).wait(ctx)
	if errors.Is(err, command.ErrHeldBack) {
		return nil, declined("nodes ask each other this only once all of them run this pogod, " +
			"and none has a lower [node] feature_level")
	}
	return []byte(a.text), err
}

// answerInquiry is the work of opInquire.
func (c *Cluster) answerInquiry(question []byte) (answer, error) {
	text, err := c.services.Inquire(c.ctx, question)
	if err != nil {
		return answer{}, declined("%v", err)
	}
	return answer{text: string(text)}, nil
}
