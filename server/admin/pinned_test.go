package admin

import (
	"testing"

	"pogod/internal/pinned"
	"pogod/server/api"
)

func TestPinnedRoutes(t *testing.T) {
	t.Parallel()
	var routes []string
	for _, r := range api.Routes() {
		routes = append(routes, r.String())
	}
	pinned.Offered.Check(t, "route", routes)
}
