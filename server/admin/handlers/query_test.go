package handlers

import (
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestBeforeAsTyped(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]time.Duration{
		`1.5`: 1500 * time.Millisecond, `"7d"`: 168 * time.Hour, `"1h 30m"`: 90 * time.Minute,
	} {
		if f, err := new(filters).readRetry([]byte(`{"before":` + body + `}`)); err != nil || f.Age != want {
			t.Errorf("%s: %v, %v", body, f.Age, err)
		}
	}

	day := time.Now().UTC().AddDate(0, 0, -3).Truncate(24 * time.Hour)
	f, err := new(filters).readRetry([]byte(`{"before":` + strconv.Quote(day.Format(time.DateOnly)) + `}`))
	if err != nil || f.Age != 0 || f.Before != day.UnixMilli() {
		t.Errorf("%v: %v, %v", day, f, err)
	}

	for text, cause := range map[string]string{
		"1M": "minutes or months", "01/02/2026": "order of day and month", "2999-01-01": "a past time", "-1d": "from 0",
	} {
		if _, err := readBefore(text); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%s: %v", text, err)
		}
	}
}
