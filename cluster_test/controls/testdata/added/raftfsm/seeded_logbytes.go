package raftfsm

import (
	"cmp"
	"os"
	"strconv"
)

// logBytes returns POGOD_SEEDED_LOG_BYTES, or the default.
func logBytes(otherwise int64) int64 {
	n, _ := strconv.ParseInt(os.Getenv("POGOD_SEEDED_LOG_BYTES"), 10, 64)
	return cmp.Or(n, otherwise)
}
