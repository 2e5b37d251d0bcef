package notices

import (
	"testing"

	"pogod/server/web/traffic"
)

func TestARunOfFailedPages(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.rules.DashboardURL = "https://shop.example/pogod"
	w.pages = traffic.RecentPages{PageSums: traffic.PageSums{Requests: 400, Failed: 50}}
	w.hears(minute) // the setting is 0

	w.rules.PageFailures, w.pages.Failed = 10, 9
	w.hears(minute)
	w.pages.Failed = 10
	begun := w.hears(minute, "open page_failures pages")[0]

	w.restart()
	w.pages.Failed = 5
	w.hears(5 * minute)
	w.pages.Failed = 4
	over := w.hears(3*minute, "over page_failures pages")[0]

	const link = " <https://shop.example/pogod/#/pages|Open the dashboard>"
	if begun.Text != `10 of 400 pages failed within 5m. "pogod pages --since reload" shows the routes `+
		`and their errors.`+link ||
		over.Text != "Over after 9m: the run of failed pages."+link {
		t.Errorf("%s\n%s", begun.body, over.body)
	}
}
