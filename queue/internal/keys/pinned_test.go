package keys

import (
	"fmt"
	"testing"

	"pogod/internal/command"
	"pogod/internal/pinned"
	"pogod/queue/internal/buckets"
)

func TestPinnedClaim(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "claim", (*Claim).encode, func(b []byte) (*Claim, error) {
		c, err := decodeClaim(b)
		return &c, err
	})
}

func TestPinnedLink(t *testing.T) {
	t.Parallel()
	pinned.Fields(t, "successor-link", (*link).fields)
}

func TestPinnedPlaces(t *testing.T) {
	t.Parallel()
	var named []string
	for name, b := range map[string]buckets.Name{
		"unique keys": uniqueKeys, "idempotency keys": idempotencyKeys, "ends of idempotency keys": idempotencyEnds,
		"unique keys of failed jobs": failedKeys, "failed jobs that had a key last": lastHolders,
		"links to successors": successors,
	} {
		named = append(named, fmt.Sprintf("%q has %s", b, name))
	}
	pinned.Formats.Check(t, "keys-bucket", named)

	j := Failed{Options: &command.Options{UniqueKey: "x"}, Key: buckets.Pair(1, 2)}
	pinned.Formats.Check(t, "keys-key", []string{
		fmt.Sprintf("unique key of failed job [%x]", j.listKey()),
		fmt.Sprintf("link that waits [%x]", linkKey(linkWaits, command.JobID{Millis: 1, Seq: 2})),
		fmt.Sprintf("link that is free [%x]", linkKey(linkIsFree, command.JobID{Millis: 1, Seq: 2})),
	})
}
