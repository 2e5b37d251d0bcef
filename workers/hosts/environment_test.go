package hosts

import (
	"slices"
	"testing"
)

func TestAnEmptySettingIsNotPassedOn(t *testing.T) {
	t.Setenv("POGOD_OUTBOX", "")
	t.Setenv("POGOD_AFTER_COMMIT", "0")
	t.Setenv("APP_DEBUG", "")

	for variable, want := range map[string]bool{"POGOD_OUTBOX=": false, "POGOD_AFTER_COMMIT=0": true, "APP_DEBUG=": true} {
		if got := slices.Contains(Environment(), variable); got != want {
			t.Errorf("%s is passed on: %t, want %t", variable, got, want)
		}
	}
}
