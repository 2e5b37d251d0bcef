package hosts

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
)

// A page without a time limit, as an event stream is, does not keep its host for ever after a reload.
func TestRetiredHostOfPagesHasAnEnd(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "stubborn", func(c *Config) { c.Sets[0].Spec.Pages = &link.PagesSpec{FinishSeconds: 30} })
	old := b.ready(0)
	if err := b.hosts.Reload(t.Context()); err != nil {
		t.Fatal(err)
	}

	const end = 10*time.Minute + 30*time.Second
	b.clock.await(t, end)
	b.clock.Advance(end)
	b.ready(old)
	if e, _ := b.hosts.Ended(old); !strings.Contains(e.How, "after its host was replaced") {
		t.Errorf("%+v", e)
	}
}
