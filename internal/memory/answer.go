package memory

import "context"

// Only the code that reads jobs learns their size, and only the server knows when its answer is sent. So the Claim of an
// answer travels in the call's context.

type answerKey struct{}

// WithAnswer returns a context in which TakeForAnswer uses c. The caller frees c.
func WithAnswer(ctx context.Context, c *Claim) context.Context {
	return context.WithValue(ctx, answerKey{}, c)
}

// TakeForAnswer is Claim.Take for the answer of the call that ctx belongs to. Call it before the bytes are read, and
// never under the state machine's lock.
func TakeForAnswer(ctx context.Context, size int) error {
	if c, has := ctx.Value(answerKey{}).(*Claim); has {
		return c.Take(ctx, size)
	}
	return nil
}
