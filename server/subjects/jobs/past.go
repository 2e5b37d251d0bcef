package jobs

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"pogod/internal/parse"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// maxAge is the largest age in a filter: ten years, like the longest delay of a push.
const maxAge = 10 * 365 * 24 * 3600 // seconds

var errRemoteReload = errors.New("cannot name a reload, because this cluster has remote workers, " +
	"and no node knows when they were deployed: give the time of the deployment")

// readInstant is call.ReadPast in unix milliseconds. It never returns 0, which a filter takes for no time.
func (h filters) readInstant(text string) (int64, error) {
	at, err := call.ReadPast(h.history, text)
	if err == nil && at.UnixMilli() <= 0 {
		err = errors.New("must be after 1970")
	}
	// The members have only a moment for their answers.
	if err == nil && api.ReloadWord(text) != "" && h.remote.WereActiveSince(context.Background(), at) {
		err = errRemoteReload
	}
	return at.UnixMilli(), err
}

// readUpperBound reads "before". An age stays an age, and a time stays a time.
func (h filters) readUpperBound(text string, f *queue.Filter) (err error) {
	if api.ReloadWord(text) != "" {
		reloadedAt, err := h.readInstant(text)
		if err != nil {
			return fmt.Errorf("before %w", err)
		}
		f.Before = reloadedAt - 1 // the millisecond of the reload belongs to "since"
		return nil
	}

	age, err := readBefore(text)
	if err != nil || !parse.LooksLikeTime(text) {
		f.Age = age
		return err
	}
	f.Before, err = h.readInstant(text)
	return err
}

// readBefore reads "before", the minimum age of jobs: seconds, a duration, or a past time, by default in UTC.
func readBefore(text string) (time.Duration, error) {
	const form = "before must be a number of seconds from 0 to %d (ten years), a duration such as 7d, or a past time"

	seconds, err := strconv.ParseFloat(text, 64)
	if err != nil {
		age, err := ageOf(text)
		if err != nil {
			return 0, fmt.Errorf(form+": if not seconds, it %w", maxAge, err)
		}
		seconds = age.Seconds()
	}

	if !(seconds >= 0 && seconds <= maxAge) {
		return 0, fmt.Errorf(form+": the minimum age of jobs", maxAge)
	}
	return time.Duration(math.Round(seconds*1000)) * time.Millisecond, nil
}

func ageOf(text string) (time.Duration, error) {
	if !parse.LooksLikeTime(text) {
		return parse.Duration(text)
	}
	at, err := parse.Time(text)
	return time.Since(at.In(time.UTC)), err
}
