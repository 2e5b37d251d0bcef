package config

import (
	"strings"
	"testing"
)

func TestRetainCompletedIsCheckedOnlyWhereItCounts(t *testing.T) {
	t.Parallel()
	for _, wrong := range []string{`7`, `"soon"`, `true`, `"900d"`, `["1h"]`} {
		text := "[queue]\nretain_completed = " + wrong + "\n[queue.mail]\n"
		parsed(t, text, nil)

		text += "max_completed_bytes = '1MiB'\n"
		parsed(t, text+"retain_completed = '1h'\n", nil)
		_, err := build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(text)})
		if err == nil || !strings.Contains(err.Error(), "[queue] retain_completed must") {
			t.Errorf("%s: %v", wrong, err)
		}
	}
}

func TestNoticesDoNotAge(t *testing.T) {
	t.Parallel()
	c := parsed(t, "[queue]\nmax_completed_bytes = 9\n[notices]\nwebhook_url = '"+hushURL+"'\n", nil)
	if q, _ := c.Queue.Lookup(NoticeQueue); q.MaxCompleted != KeptNotices || q.MaxCompletedBytes != 0 {
		t.Errorf("%+v", q)
	}
}
