package buckets_test

import (
	"errors"
	"math"
	"strings"
	"testing"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
)

var times = buckets.Declare("times")

func TestAWalkOfDueEntriesEndsAtTheTimeOrTheQuota(t *testing.T) {
	t.Parallel()
	tx := bucketstest.Tx(t)
	own, other := buckets.Of(1, "own"), buckets.Of(2, "other")
	for _, at := range []uint64{30, 10, 20} {
		bucketstest.OK(t, own.Put(tx, times, buckets.Number(at), nil), other.Put(tx, times, buckets.Number(at+1), nil))
	}

	for _, c := range []struct {
		now, next int64
		records   int
	}{{9, 10, 9}, {20, 30, 9}, {30, 20, 1}, {30, math.MaxInt64, 9}} {
		q := bucketstest.Quota(c.records)
		next, err := own.WalkDue(tx, times, c.now, q, func(_, _ []byte) error {
			q.Moved++
			return nil
		})
		if err != nil || next != c.next {
			t.Errorf("%+v: %d, %v", c, next, err)
		}
	}
}

func TestABucketMustHoldExactlyWhatIsExpected(t *testing.T) {
	t.Parallel()
	tx, set := bucketstest.Tx(t), buckets.Of(1, "q")
	bucketstest.OK(t, set.Put(tx, times, []byte("a"), []byte("1")))
	for entries, fits := range map[string]bool{"a1": true, "": false, "a2": false, "a1 b1": false} {
		var expected buckets.Expected
		for e := range strings.FieldsSeq(entries) {
			expected.Add(times, []byte(e[:1]), []byte(e[1:]))
		}
		if err := expected.Compare(tx, &set, times); errors.Is(err, buckets.ErrInconsistent) == fits {
			t.Errorf("%q: %v", entries, err)
		}
	}
}

func TestNoTwoPartsDeclareOneBucket(t *testing.T) {
	t.Parallel()
	defer func() {
		if recover() == nil {
			t.Error("it was declared again")
		}
	}()
	buckets.Declare("times")
}
