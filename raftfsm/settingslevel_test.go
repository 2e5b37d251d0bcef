package raftfsm_test

import (
	"strings"
	"testing"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// A setting without a level would never reach the log.
func TestEverySettingHasALevel(t *testing.T) {
	t.Parallel()
	all := command.At(command.MaxLevel())
	for name, c := range map[string]struct {
		tags   command.Set
		decode func(p []byte) error
	}{
		"definitions": {all.Definitions, func(p []byte) error { _, err := queue.DecodeDefinitions(p); return err }},
		"a queue": {all.QueueSettings, func(p []byte) error {
			_, err := queue.DecodeDefinitions(tagged.Bytes(nil, 1, p))
			return err
		}},
		"a schedule": {all.ScheduleSettings, func(p []byte) error { _, err := cron.Decode(string(p)); return err }},
	} {
		for tag := range uint64(64) {
			err := c.decode(tagged.Uint(nil, tag, 1))
			if known := err == nil || !strings.Contains(err.Error(), "not known"); known != c.tags.Has(tag) {
				t.Errorf("tag %d of %s is known: %v, and has a level: %v", tag, name, known, !known)
			}
		}
	}
}
