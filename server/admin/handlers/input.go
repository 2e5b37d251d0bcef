package handlers

import (
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/queue"
	"pogod/server/admin/call"
)

// How many entries a page has by default, and at most.
const (
	defaultPage = 100
	maxPage     = 1000
)

const aCursor = "the next_cursor of a page, which is null on the last page"

// upTo parses a number from 1 to most.
func upTo(most uint64) func(string) (uint64, bool) {
	return func(text string) (uint64, bool) {
		n, err := strconv.ParseUint(text, 10, 64)
		return n, err == nil && n > 0 && n <= most && strconv.FormatUint(n, 10) == text
	}
}

func readLimit(c *call.Call, to *uint64) error {
	return call.ReadOnce(c, "limit", fmt.Sprintf("a number from 1 to %d", maxPage), to, upTo(maxPage))
}

func readState(c *call.Call, to *queue.JobState) error {
	parse := func(text string) (queue.JobState, bool) { return queue.ParseJobState(strings.ToLower(text)) }
	return call.ReadOnce(c, "state", "ready, delayed, reserved, failed or completed", to, parse)
}

// maxMatch bounds the text that names are searched for, in bytes.
const maxMatch = 256

// readMatch reads a part of a name, in any case. It returns it in lower case.
func readMatch(c *call.Call, to *string) error {
	parse := func(text string) (string, bool) {
		return strings.ToLower(strings.TrimSpace(text)), len(text) <= maxMatch
	}
	return call.ReadOnce(c, "match", fmt.Sprintf("a part of a name, of at most %d bytes", maxMatch), to, parse)
}

// checkParameters refuses a parameter that is unknown, empty or repeated.
func checkParameters(given url.Values, known []string) error {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		switch values := given[name]; {
		case !slices.Contains(known, name):
			return call.BadRequest("unknown parameter %.40q: the parameters are %s", name, strings.Join(known, ", "))
		case len(values) > 1 || values[0] == "":
			return call.BadRequest("%s must not be empty, and must be given only once", name)
		}
	}
	return nil
}

// fromBody makes a reader whose errors are those of a bad argument.
func fromBody[In any](read func(body []byte) (In, error)) func(*call.Call) (In, error) {
	return func(c *call.Call) (In, error) {
		in, err := read(c.Body)
		c.Body = nil // it need not stay in memory until the commit
		if err != nil {
			return in, call.BadArgument(err)
		}
		return in, nil
	}
}

// duration converts seconds. Only 0 becomes 0, which often means "for ever".
func duration[Seconds ~float64](s Seconds) time.Duration {
	if s == 0 {
		return 0
	}
	return max(time.Duration(math.Round(float64(s)*float64(time.Second))), 1)
}
