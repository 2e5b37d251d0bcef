package command

import (
	"reflect"
	"testing"
	"time"
)

func TestOwnSurvivesItsEncoding(t *testing.T) {
	t.Parallel()
	want := Own{Name: "n", Group: "g", Tags: []string{"a", "b"}, Timeout: MaxTime, Delay: Some(0)}
	if got, err := DecodeOwn(want.Encode()); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestALowerLevelRefusesOwnTimes(t *testing.T) {
	t.Parallel()
	for _, own := range []Own{{Delay: Some(0)}, {Delay: Some(1)}, {Timeout: time.Second}} {
		c := Command{Op: PushMany, Delay: 5, Items: make([]byte, 2), Each: each(Own{Name: "n"}, own)}
		for level, want := range map[uint64]bool{1: false, 2: true} {
			if b, err := c.Append(nil); err != nil || At(level).Allow(b) != want {
				t.Errorf("%+v at level %d: %v, want allowed: %v", own, level, err, want)
			}
		}
	}
}

func TestReadyJobs(t *testing.T) {
	t.Parallel()
	three, mixed := make([]byte, 3), each(Own{}, Own{Delay: Some(0)}, Own{Delay: Some(7)})
	for c, want := range map[*Command]int{
		{}:                                    1,
		{Delay: 5}:                            0,
		{Items: three}:                        3,
		{Items: three, Delay: 5}:              0,
		{Items: three, Each: mixed}:           2,
		{Items: three, Each: mixed, Delay: 5}: 1,
	} {
		if got := c.ReadyJobs(); got != want {
			t.Errorf("%+v: %d, want %d", c, got, want)
		}
	}
}
