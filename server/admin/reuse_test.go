package admin

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"
)

func TestAStopWaitsForConnectionsThatMayBeReused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r reuse
		var kept, closing, late fasthttp.RequestCtx
		closing.Request.SetConnectionClose()

		began := time.Now()
		r.allow(&kept)
		time.Sleep(reusableFor / 2)
		r.allow(&closing)
		r.end(t.Context())
		if took := time.Since(began); took != reusableFor {
			t.Errorf("it has waited for %s", took)
		}

		r.allow(&late)
		if kept.Response.ConnectionClose() || !late.Response.ConnectionClose() {
			t.Error("only an answer after the end must close its connection")
		}
	})
}
