package https

import (
	"os"
	"time"
)

func init() {
	if os.Getenv("POGOD_SEEDED_QUICK_ORDERS") != "" {
		turnFor, requestWithin = 14*time.Second, 10*time.Second
		firstPause, longestPause, urgentPause = 2*time.Second, 8*time.Second, 8*time.Second
	}
}
