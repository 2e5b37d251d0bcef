package status

import (
	"errors"
	"slices"
	"testing"

	"pogod/server/api"
)

func TestANodeThatWaitsShowsItsReasonAndItsPresentID(t *testing.T) {
	t.Parallel()
	var id string
	u := Unserving{Node: func() Identity { return Identity{ID: id} }, Reason: func() error { return errors.New("why") }}

	for _, id = range []string{"first", "renewed"} {
		doc, err := u.Status(t.Context(), api.StatusOptions{})
		if err != nil || doc.Node.ID != id || doc.Read.Node != id || len(doc.Problems) != 1 ||
			!slices.Equal(doc.Notes, []string{"this node is not ready: why"}) {
			t.Errorf("%s: %+v, %v", id, doc, err)
		}
	}
	if _, err := u.Status(t.Context(), api.StatusOptions{Consistent: true}); err == nil {
		t.Error("it claims a consistent status")
	}
}
