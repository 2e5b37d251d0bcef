package call

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/parse"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/history"
)

// How many entries a page has by default, and at most.
const (
	DefaultPage = 100
	MaxPage     = 1000
)

// ACursor describes the parameter cursor.
const ACursor = "the next_cursor of a page, which is null on the last page"

// UpTo parses a number from 1 to most.
func UpTo(most uint64) func(string) (uint64, bool) {
	return func(text string) (uint64, bool) {
		n, err := strconv.ParseUint(text, 10, 64)
		return n, err == nil && n > 0 && n <= most && strconv.FormatUint(n, 10) == text
	}
}

// ReadLimit reads the size of a page.
func ReadLimit(c *Call, to *uint64) error {
	return ReadOnce(c, "limit", fmt.Sprintf("a number from 1 to %d", MaxPage), to, UpTo(MaxPage))
}

// maxMatch bounds the text that names are searched for, in bytes.
const maxMatch = 256

// ReadMatch reads a part of a name, in any case. It returns it in lower case.
func ReadMatch(c *Call, to *string) error {
	read := func(text string) (string, bool) {
		return strings.ToLower(strings.TrimSpace(text)), len(text) <= maxMatch
	}
	return ReadOnce(c, "match", fmt.Sprintf("a part of a name, of at most %d bytes", maxMatch), to, read)
}

// CheckParameters refuses a parameter that is unknown, empty or repeated.
func CheckParameters(given url.Values, known []string) error {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		switch values := given[name]; {
		case !slices.Contains(known, name):
			return BadRequest("unknown parameter %.40q: the parameters are %s", name, strings.Join(known, ", "))
		case len(values) > 1 || values[0] == "":
			return BadRequest("%s must not be empty, and must be given only once", name)
		}
	}
	return nil
}

// FromBody makes a reader whose errors are those of a bad argument.
func FromBody[In any](read func(body []byte) (In, error)) func(*Call) (In, error) {
	return func(c *Call) (In, error) {
		in, err := read(c.Body)
		c.Body = nil // it need not stay in memory until the commit
		if err != nil {
			return in, BadArgument(err)
		}
		return in, nil
	}
}

// Duration converts seconds. Only 0 becomes 0, which often means "for ever".
func Duration[Seconds ~float64](s Seconds) time.Duration {
	if s == 0 {
		return 0
	}
	return max(time.Duration(math.Round(float64(s)*float64(time.Second))), 1)
}

// ReadOffset reads how many entries come before a page.
func ReadOffset(c *Call, to *uint64) error {
	return ReadOnce(c, "offset", "a number from 0 on", to, func(text string) (uint64, bool) {
		n, err := strconv.ParseUint(text, 10, 31)
		return n, err == nil
	})
}

// ReadRange reads how far a plot looks back.
func ReadRange(c *Call, to *history.Range) error {
	return ReadOnce(c, "range", "hour, day or week", to, func(text string) (history.Range, bool) {
		r, err := history.ParseRange(text)
		return r, err == nil
	})
}

// Decoded returns the bytes of a text that may be in base64.
func Decoded(name string, text []byte, inBase64 bool) ([]byte, error) {
	if !inBase64 {
		return text, nil
	}
	b, err := base64.StdEncoding.AppendDecode([]byte{}, text)
	if err != nil {
		return nil, fmt.Errorf("%s is not base64: %w", name, err)
	}
	return b, nil
}

// Origin is what the caller says about itself, or else its token. No push is refused for that header.
func Origin(c *Call) command.Origin {
	said, _ := url.PathUnescape(string(c.HTTP.Request.Header.Peek(api.OriginHeader))) // "" if it is malformed
	if o := client.ParseOrigin(said); o.Kind != 0 {
		return o
	}
	return client.TokenOrigin(c.Who.Name)
}

// WorkerPage says which remote workers or supervisors a caller wants.
type WorkerPage struct {
	Queue, Match  string
	Offset, Limit uint64
}

// ReadWorkerPage refuses all other parameters.
func ReadWorkerPage(c *Call) (WorkerPage, error) {
	p := WorkerPage{Limit: DefaultPage}
	err := cmp.Or(CheckParameters(c.Parameters(), []string{"queue", "match", "limit", "offset"}),
		c.ReadText("queue", &p.Queue), ReadMatch(c, &p.Match), ReadOffset(c, &p.Offset), ReadLimit(c, &p.Limit))
	return p, err
}

// APastTime describes what ReadPast takes.
const APastTime = `"` + api.SinceReload + `", "` + api.SincePreviousReload +
	`", a duration such as 2h, or a time such as 2026-12-31T23:59:00Z`

// ReadPast reads a point in the past: a ReloadWord, how long ago it was, or a time, by default in UTC.
func ReadPast(h *history.History, text string) (time.Time, error) {
	switch {
	case api.ReloadWord(text) == api.SinceReload:
		return h.LastReload(), nil
	case api.ReloadWord(text) == api.SincePreviousReload:
		at, known := h.PreviousReload()
		if !known {
			return at, errors.New("names a reload that this node has not had")
		}
		return at, nil
	case parse.LooksLikeTime(text):
		at, err := parse.Time(text)
		return at.In(time.UTC), err
	}

	ago, err := parse.Duration(text)
	if err == nil && ago < 0 {
		err = errors.New("must not be negative")
	}
	return time.Now().Add(-ago).UTC(), err
}
