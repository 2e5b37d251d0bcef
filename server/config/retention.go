package config

import (
	"slices"
	"time"
)

// retention is the field of retain_completed. Without max_completed_bytes that key has no effect, and files may have
// any value for it. So a wrong value waits for checkRetention.
func retention(q *Queue) field {
	f := duration(&q.RetainCompleted, 7*24*time.Hour, upToYear)
	decode := f.decode
	f.decode = func(d *decoder, key string, v *value) error {
		q.wrongRetention = nil
		if err := decode(d, key, v); err != nil && !d.leftToNode(v) {
			q.wrongRetention = err
		}
		return nil
	}
	return f
}

// checkRetention refuses a wrong retain_completed that has an effect, and reports any that has none.
func (d *decoder) checkRetention() error {
	queues := &d.cfg.Queue
	for _, q := range append([]Queue{queues.Defaults}, queues.Declared...) {
		if q.MaxCompletedBytes > 0 && q.wrongRetention != nil {
			return q.wrongRetention
		}
	}

	hasCap := func(q Queue) bool { return q.MaxCompletedBytes > 0 }
	if !hasCap(queues.Defaults) && !slices.ContainsFunc(queues.Declared, hasCap) {
		d.noteInertRetention("[queue]")
	}
	for _, q := range queues.Declared {
		if !hasCap(q) {
			d.noteInertRetention("[queue." + q.Name + "]")
		}
	}
	return nil
}

func (d *decoder) noteInertRetention(header string) {
	if from, isSet := d.sources[place{header, 0, "retain_completed"}]; isSet {
		line := from.where + ": " + header + " retain_completed has no effect without max_completed_bytes"
		d.cfg.Inert = append(d.cfg.Inert, printable(line))
	}
}
