package wake

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestLoopsWakeTogetherWheneverTheyBegan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := make(chan time.Time)
		go func() {
			OnBeat(t.Context(), time.Second)
			slow <- time.Now()
		}()

		time.Sleep(70 * time.Millisecond)
		for range 4 {
			OnBeat(t.Context(), time.Second/4)
		}

		fourth := time.Now()
		if first := <-slow; !first.Equal(fourth) {
			t.Errorf("one loop woke at %s, and the other at %s", first, fourth)
		}
	})
}
