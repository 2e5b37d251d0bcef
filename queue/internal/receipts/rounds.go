package receipts

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
)

// All outboxes share one round, so on a busy cluster it has mostly ended before a push arrives. That matters only for
// the rows whose receipts have gone since. So the last rounds are remembered, each with the keys that were forgotten
// when it began.

// How long rounds are remembered. No row is pushed twice whatever these are: a slower pusher reads its rows again.
const (
	RoundsRemembered  = time.Minute
	MaxRememberedKeys = 1_000_000 // of all rounds together
)

var (
	roundsBucket        = buckets.Shared("rounds")
	forgottenKeysBucket = buckets.Shared("forgotten-keys")
)

// rounds are the remembered rounds in a transaction. Whoever changes them must store shared afterwards.
// Below the rule OutboxesIndependent there are none.
type rounds struct {
	store  Outboxes
	shared *outboxSettings
}

// roundRecord is stored for each key of a remembered round. One record with all keys would need many pages in a row,
// and the data file would grow to find them.
type roundRecord struct {
	beganAt int64 // unix milliseconds
}

// fields has the tags of the stored record. Append-only.
func (r *roundRecord) fields() tagged.Fields { return tagged.Fields{1: &r.beganAt} }

// roundSize is the bytes of a round's number, at the start of a roundKey.
const roundSize = 8

func roundKey(round uint64, key string) []byte { return append(buckets.Number(round), key...) }

// oldestKnown returns the earliest round for which it is known what has been forgotten since.
func (rs rounds) oldestKnown() uint64 { return rs.shared.round - rs.shared.rememberedRounds }

// mayBeGone reports whether a row that was read in a round may have been pushed, and have lost its receipt since.
func (rs rounds) mayBeGone(key string, round uint64) (bool, error) {
	if round < rs.oldestKnown() || round > rs.shared.round {
		return true, nil
	}
	return rs.forgottenAfter(key, round)
}

// forgottenAfter reports whether a remembered round after this one has begun with the end of a row's receipt.
func (rs rounds) forgottenAfter(key string, round uint64) (bool, error) {
	if round == rs.shared.round {
		return false, nil
	}
	last, err := rs.lastWith(key)
	return last > round, err
}

// lastWith returns the last remembered round that has a key, or 0.
func (rs rounds) lastWith(key string) (uint64, error) {
	v, err := forgottenKeysBucket.Get(rs.store.Tx, []byte(key))
	if len(v) != roundSize {
		return 0, err
	}
	return binary.BigEndian.Uint64(v), err
}

// remember keeps the round that has just begun, because these receipts have gone.
func (rs rounds) remember(now int64, gone []Receipt) (err error) {
	tx := rs.store.Tx
	round := rs.shared.round
	record := roundRecord{beganAt: now}

	tx.Scattered(pagesOfKeys(len(gone)))
	for _, r := range gone {
		err = errors.Join(err,
			tx.Put(roundsBucket, roundKey(round, r.Key), record.fields().Append(nil)),
			tx.Put(forgottenKeysBucket, []byte(r.Key), buckets.Number(round)))
	}

	rs.shared.rememberedRounds++
	rs.shared.rememberedKeys += uint64(len(gone))
	return err
}

// trim drops the oldest rounds while they are too old or have too many keys. It stops after more than MaxRecords keys.
// That bounds its work, and is more than one round adds.
func (rs rounds) trim(now int64) error {
	for dropped := 0; dropped <= command.MaxRecords && rs.shared.rememberedRounds > 0; {
		keys, err := rs.keysOfOldestIfDue(now)
		if err != nil || len(keys) == 0 {
			return err
		}
		if err := rs.dropOldest(keys); err != nil {
			return err
		}
		dropped += len(keys)
	}
	return nil
}

// keysOfOldestIfDue returns the keys of the oldest remembered round, or none if that round stays.
func (rs rounds) keysOfOldestIfDue(now int64) (keys []string, err error) {
	b, err := rs.store.Tx.Bucket(roundsBucket)
	if err != nil {
		return nil, err
	}

	prefix, c := buckets.Number(rs.oldestKnown()+1), b.Cursor()
	k, v, err := c.Seek(prefix)
	for ; err == nil && bytes.HasPrefix(k, prefix); k, v, err = c.Next() {
		var record roundRecord
		if err := record.fields().Decode(v); err != nil || !rs.isDue(record, now) {
			return nil, err
		}
		keys = append(keys, string(k[roundSize:]))
	}
	return keys, err
}

func (rs rounds) isDue(oldest roundRecord, now int64) bool {
	return apart(oldest.beganAt, now) >= RoundsRemembered || rs.shared.rememberedKeys > MaxRememberedKeys
}

// dropOldest deletes the oldest round, which has these keys. A key can still be found if a later round has it too.
func (rs rounds) dropOldest(keys []string) error {
	round := rs.oldestKnown() + 1
	rs.store.Tx.Scattered(pagesOfKeys(len(keys)))
	for _, key := range keys {
		last, err := rs.lastWith(key)
		if err == nil && last == round {
			err = forgottenKeysBucket.Delete(rs.store.Tx, []byte(key))
		}
		if err := errors.Join(err, roundsBucket.Delete(rs.store.Tx, roundKey(round, key))); err != nil {
			return err
		}
	}

	rs.shared.rememberedRounds--
	rs.shared.rememberedKeys -= uint64(len(keys))
	return nil
}

// check compares the counts and the index of keys with the rounds. It reads everything.
func (rs rounds) check() error {
	want, err := rs.checkedIndex()
	if err != nil {
		return err
	}

	err = rs.store.Tx.Each(forgottenKeysBucket, func(key, round []byte) error {
		if want[string(key)] != string(round) {
			return fmt.Errorf("%w: the forgotten key %q names the wrong round %x", buckets.ErrInconsistent, key, round)
		}
		delete(want, string(key))
		return nil
	})
	if err == nil && len(want) > 0 {
		return fmt.Errorf("%w: %d keys of remembered rounds cannot be found", buckets.ErrInconsistent, len(want))
	}
	return err
}

// checkedIndex returns what the bucket of forgotten keys must hold. It fails unless the rounds agree with their counts.
func (rs rounds) checkedIndex() (map[string]string, error) {
	index := map[string]string{}
	stored := map[uint64]bool{}
	var keys uint64
	err := rs.store.Tx.Each(roundsBucket, func(k, _ []byte) error {
		round := binary.BigEndian.Uint64(k)
		if round <= rs.oldestKnown() || round > rs.shared.round {
			return fmt.Errorf("%w: round %d of the outboxes is stored, but not remembered",
				buckets.ErrInconsistent, round)
		}
		index[string(k[roundSize:])] = string(k[:roundSize])
		stored[round] = true
		keys++
		return nil
	})

	if err == nil && (uint64(len(stored)) != rs.shared.rememberedRounds || keys != rs.shared.rememberedKeys) {
		err = fmt.Errorf("%w: %d of %d remembered rounds are stored, with %d of %d keys",
			buckets.ErrInconsistent, len(stored), rs.shared.rememberedRounds, keys, rs.shared.rememberedKeys)
	}
	return index, err
}
