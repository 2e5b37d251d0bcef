package service

import (
	"context"

	"pogod/queue/search"
)

// JobContents implements admin.Search.
func (s Searches) JobContents(
	ctx context.Context, q search.Query, from *search.Cursor,
) (search.Contents, search.Progress, error) {
	return s.Searcher.Contents(ctx, q, from)
}
