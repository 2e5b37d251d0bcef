package history

import (
	"cmp"
	"slices"
)

// Below feature level 3, a job does not store when its delay ended. But it then got its place in line from the state's
// counter, so it is enough to remember when the counter had which value.

const (
	maxMoments = 4096
	precision  = 32 // a time is too early by at most this part of its age; 2,000 moments then cover all times
)

// moment says that the values of the counter above this one were given out at that time, up to the next moment's.
type moment struct {
	counter uint64
	at      int64 // unix milliseconds
}

// timeline has moments in the order of both their fields.
type timeline []moment

// note adds the present moment.
func (t *timeline) note(counter uint64, now int64) {
	all := *t
	for i := len(all) - 1; i >= 0 && all[i].at > now; i-- { // time was set back
		all[i].at = now
	}

	switch last := len(all) - 1; {
	case last >= 0 && all[last].at == now:
	case last >= 0 && all[last].counter == counter:
		all[last].at = now
	case len(all) >= maxMoments:
		*t = append(all.thinned(now), moment{counter, now})
	default:
		*t = append(all, moment{counter, now})
	}
}

// thinned drops the moments that the one before can stand for.
func (t timeline) thinned(now int64) timeline {
	kept := t[:1]
	for i := 1; i < len(t)-1; i++ {
		if end := t[i+1].at; end-kept[len(kept)-1].at > (now-end)/precision {
			kept = append(kept, t[i])
		}
	}
	return append(kept, t[len(t)-1])
}

// when returns the time at which the counter reached a value. It is unknown for a value from before the first moment.
func (t timeline) when(counter uint64) (at int64, known bool) {
	i, _ := slices.BinarySearchFunc(t, counter, func(m moment, c uint64) int { return cmp.Compare(m.counter, c) })
	if i == 0 {
		return 0, false
	}
	return t[i-1].at, true
}
