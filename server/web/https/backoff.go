package https

import "time"

// adviceTries is how many requests for advice may fail in a row before the error counts as lasting.
const adviceTries = 5

// backoff counts the temporary failures of requests for advice, by the key of the domain. Each node counts its own:
// the pause is stored, so a restart or another node only adds a few tries. Only the goroutine of the requests uses it.
type backoff struct {
	failed map[string]failures
}

type failures struct {
	count int
	last  int64 // unix milliseconds
}

// next counts a failure, and returns the pause after it: 1, 2, 4 and 8 minutes, and then adviceEvery.
func (b *backoff) next(key string, now int64) time.Duration {
	f := b.failed[key]
	if now-f.last >= adviceEvery.Milliseconds() { // another node has ended that row
		f.count = 0
	}
	if f.count+1 == adviceTries {
		b.reset(key)
		return adviceEvery
	}

	if b.failed == nil {
		b.failed = map[string]failures{}
	}
	b.failed[key] = failures{count: f.count + 1, last: now}
	return leastPause << f.count
}

func (b *backoff) reset(key string) { delete(b.failed, key) }
