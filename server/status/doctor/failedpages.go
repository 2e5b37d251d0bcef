package doctor

import (
	"context"
	"fmt"

	"pogod/server/api"
	"pogod/server/web/traffic"
)

// failedPages asks the running node whether the cluster's pages fail. It finds nothing if this user may not see that.
func (p *patient) failedPages(ctx context.Context) {
	doc, err := read(ctx, p.Get, p.cfg.Admin, api.GetOverview, "")
	if err == nil {
		p.all = append(p.all, FailedPages(&doc.Pages)...)
	}
}

// FailedPages returns a warning if pages have failed lately, unless a reload has come since.
func FailedPages(recent *traffic.RecentPages) []Finding {
	if recent.Failing == 0 {
		return nil
	}

	text := fmt.Sprintf("%d of %d pages have failed in the last %d minutes, %d of them since the last reload",
		recent.Failed, recent.Requests, recent.Seconds/60, recent.Failing)
	if r := recent.Worst; r != nil {
		text += fmt.Sprintf(", most often %q", r.Method+" "+r.Pattern)
	}

	var p patient
	p.warn("failed pages", `"pogod pages --since reload" shows the routes and their errors`, "%s", text)
	return p.all
}
