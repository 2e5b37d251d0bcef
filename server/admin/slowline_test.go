package admin

import (
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
)

func TestOnlyAnAcceptGetsTimeForALongAnswer(t *testing.T) {
	t.Parallel()
	for _, route := range api.Routes() {
		var h fasthttp.RequestHeader
		h.SetMethod(route.Method)
		h.SetRequestURI(route.Path)

		got := timeForAnswer(&h).WriteTimeout
		if isLong := got >= 2*time.Minute; isLong != (route == api.AcceptOffer.Route) {
			t.Errorf("%s gets %s", route, got)
		}
	}
}
