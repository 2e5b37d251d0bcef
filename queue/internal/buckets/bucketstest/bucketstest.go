// Package bucketstest gives the tests of a part a transaction, without a State.
package bucketstest

import (
	"math"
	"path/filepath"
	"testing"

	"pogod/queue/internal/quota"
	"pogod/storage"
)

// Tx returns a write transaction of an empty data file, which ends with the test.
func Tx(t testing.TB) *storage.Tx {
	t.Helper()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	OK(t, err)
	t.Cleanup(func() { OK(t, store.Close()) })

	tx, err := store.Tx()
	OK(t, err)
	return tx
}

// OK ends the test if there is an error.
func OK(t testing.TB, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

// Quota allows so many records, of any size.
func Quota(records int) *quota.Quota { return &quota.Quota{Records: records, Budget: new(math.MaxInt)} }
