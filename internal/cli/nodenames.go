package cli

import (
	"context"

	"pogod/internal/admin"
)

// nodeNames returns a function that puts a node's name before its id. The id stands alone for a node
// that is no member of a cluster, and when the members cannot be asked for.
func (q *question) nodeNames(ctx context.Context) func(id string) string {
	doc, _ := fetch[admin.Members](ctx, q.node, reading(admin.MembersPath))

	return func(id string) string {
		for _, m := range doc.Members {
			if m.ID == id && m.Name != "" {
				return clean(m.Name) + " " + id
			}
		}
		return id
	}
}
