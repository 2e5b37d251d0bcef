package migrate

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"strings"
)

// What an operator's commands of the first format do.

func (s *state) operate(c *operation) {
	if c.op < opRetry || c.op > opRetryAll {
		s.check(fmt.Errorf("%w: it has command %d", errEntry, c.op))
		return
	}
	q := s.byName[c.queue]
	if q == nil {
		return
	}

	switch c.op {
	case opRetry:
		if j := s.failedJob(q, c.job); j != nil && !q.full(j) {
			s.retry(q, j)
		}
	case opRetryAll:
		s.retryAll(q, c)
	case opForget:
		if j := s.failedJob(q, c.job); j != nil {
			s.purge(q, j)
		}
	case opPurge:
		for _, j := range s.front(q, failedJobs, maxRecords, anyJob) {
			s.purge(q, j)
		}

	case opClear:
		s.clear(q, c.from)
	case opDelete:
		s.deleteJob(q, c)
	case opPause, opResume:
		q.paused = c.op == opPause
	case opCount:
		q.droppedTooLarge += c.tooLarge
		q.droppedShutdown += c.shutdown
		q.errors += c.backend
	}
}

func (s *state) failedJob(q *queue, id jobID) *job {
	order := s.value(q, failedIDs, seqKey(id.seq))
	if len(order) != 8 {
		return nil
	}
	return s.find(q, failedJobs, pairKey(binary.BigEndian.Uint64(order), id.seq), id)
}

func (s *state) removeFailed(q *queue, j *job) {
	q.failed--
	s.delete(q, failedJobs, j.key)
	s.delete(q, failedIDs, seqKey(j.seq))
}

func (s *state) purge(q *queue, j *job) {
	q.purged++
	s.removeFailed(q, j)
}

func (s *state) retry(q *queue, old *job) {
	q.retried++
	s.removeFailed(q, old)
	s.enter(q, &job{payload: old.payload, origin: cmp.Or(old.origin, old.jobID)}, 0)
}

func (s *state) retryAll(q *queue, c *operation) {
	if c.from == math.MaxUint64 {
		return
	}

	var found []*job
	to, looked, bytes := cmp.Or(c.to, s.counter), 0, 0
	s.scan(q, failedJobs, pairKey(c.from+1, 0), func(j *job) bool {
		if placeOf(j.key) > to || looked == maxRecords || bytes >= maxTouched {
			return false
		}
		looked++
		bytes += len(j.payload) + len(j.output)
		if strings.Contains(j.reason, c.reason) && j.failedAt <= s.now-int64(min(c.delay, math.MaxInt64/2)) {
			found = append(found, j)
		}
		return true
	})

	for _, j := range found {
		if q.full(j) {
			return
		}
		s.retry(q, j)
	}
}

// clear deletes the delayed jobs if bound is 0, and then the ready ones up to that step of the counter.
func (s *state) clear(q *queue, bound uint64) {
	buckets := []string{suspectJobs, readyJobs}
	if bound == 0 {
		buckets, bound = []string{delayedJobs, suspectJobs, readyJobs}, s.counter
	}

	left, bytes := maxRecords, maxTouched
	for _, bucket := range buckets {
		for _, j := range s.front(q, bucket, left, func(j *job) bool {
			if bytes <= 0 || bucket != delayedJobs && placeOf(j.key) > bound {
				return false
			}
			bytes -= len(j.payload)
			return true
		}) {
			s.deleteWaiting(q, bucket, j)
			left--
		}
	}
}

func (s *state) deleteWaiting(q *queue, bucket string, j *job) {
	if bucket == delayedJobs {
		q.delayed--
	} else {
		q.ready--
	}
	q.bytes -= j.size()
	q.deleted++
	s.delete(q, bucket, j.key)
}

// deleteJob deletes a job that has failed, or that waits at the place c.from. A reserved job is in no bucket.
func (s *state) deleteJob(q *queue, c *operation) {
	if j := s.failedJob(q, c.job); j != nil {
		s.purge(q, j)
		return
	}

	for _, bucket := range []string{readyJobs, suspectJobs, delayedJobs} {
		key := readyKey(c.from, c.job.seq)
		if bucket == delayedJobs {
			key = pairKey(c.from, c.job.seq)
		}
		if j := s.find(q, bucket, key, c.job); j != nil {
			s.deleteWaiting(q, bucket, j)
			return
		}
	}
}
