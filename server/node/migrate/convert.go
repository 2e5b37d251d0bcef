package migrate

import (
	"context"
	"errors"
	"maps"
	"slices"

	"pogod/internal/tagged"
	"pogod/storage"
)

// Progress is told how many of the jobs have been written. When all are, they are verified.
type Progress func(done, total int64)

// The new file is committed after this much, which bounds the memory.
const (
	commitRecords = 8192
	commitBytes   = 8 << 20
)

// converter writes a state in the second format.
type converter struct {
	*state
	ctx         context.Context
	to          *storage.Store
	records     int // since the last commit
	done, total int64
	progress    Progress
}

// jobs counts those of all queues.
func (s *state) jobs() (n int64) {
	for _, q := range s.queues {
		n += int64(q.ready + q.delayed + q.reserved + q.failed)
	}
	return n
}

// convert writes the state to a new file, without its place in a log.
func (s *state) convert(ctx context.Context, path string, progress Progress) error {
	to, err := storage.Open(path)
	if err != nil {
		return err
	}
	c := &converter{state: s, ctx: ctx, to: to, total: s.jobs(), progress: progress}

	c.write(counterKey, seqKey(s.counter), metaBucket)
	c.write(nowKey, seqKey(uint64(s.now)), metaBucket)
	for node, n := range s.sessions {
		c.write([]byte(node), n.fields().Append(nil), sessionsBucket)
	}

	// Without a hash of the definitions, the first leader defines the queues by its file. So the settings that are
	// new get their defaults.
	defaults, queues := s.defaults.fields().Append(nil), uint64(len(s.queues))
	settings := tagged.Fields{1: &defaults, 2: &s.autoCreate, tagLastQueue: &queues, tagQueueCount: &queues}
	c.write(settingsKey, settings.Append(nil), settingsBucket)

	for _, q := range s.queues {
		c.queue(q)
	}
	for _, j := range slices.SortedFunc(maps.Values(s.reserved), bySeq) {
		c.write(seqKey(j.seq), c.job(j), reservedBucket)
	}

	c.commit()
	return errors.Join(s.err, to.Close())
}

func (c *converter) queue(q *queue) {
	def := q.def.fields().Append(nil)
	f := q.fields(&def)
	f[30], f[31], f[32], f[33] = &q.deleted, &q.purged, &q.retried, nil
	c.write(q.key(), f.Append(nil), queuesBucket)

	// A suspect becomes an ordinary job, at the place that it had.
	for _, from := range []string{readyJobs, suspectJobs, delayedJobs, failedJobs} {
		to, index := from, places
		switch from {
		case suspectJobs:
			to = readyJobs
		case failedJobs:
			index = failedIDs
		}

		c.scan(q, from, nil, func(j *job) bool {
			c.write(j.key, c.job(j), jobsBucket, q.key(), []byte(to))
			if place := placeOf(j.key); to != readyJobs || place != j.seq {
				c.write(seqKey(j.seq), seqKey(place), jobsBucket, q.key(), []byte(index))
			}
			return c.err == nil
		})
	}
}

func (c *converter) job(j *job) []byte {
	f := j.fields()
	f[18], f[19] = &j.output, nil
	if n := c.live(j.session); n != nil {
		f[21] = &n.node
	}
	c.done++
	return f.Append(make([]byte, 0, 64+len(j.payload)))
}

func (c *converter) write(key, value []byte, bucket ...[]byte) {
	if c.err != nil {
		return
	}

	tx, err := c.to.Tx()
	var b *storage.Bucket
	if err == nil {
		b, err = tx.Bucket(bucket...)
	}
	if err == nil {
		err = b.Put(key, value)
	}
	c.check(err)

	if c.records++; c.records >= commitRecords || c.to.Written() >= commitBytes {
		c.commit()
	}
}

func (c *converter) commit() {
	if c.check(c.ctx.Err()); c.err == nil {
		c.check(c.to.Commit())
		c.records = 0
		c.progress(c.done, c.total)
	}
}
