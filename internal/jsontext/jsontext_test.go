package jsontext

import "testing"

func TestDepth(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]int{`1`: 0, `[[],[],{"a":[]}]`: 3, `["[\"[\\",[]]`: 2} {
		if got := Depth([]byte(raw)); got != want {
			t.Errorf("%s: %d, want %d", raw, got, want)
		}
	}
}

func TestHasLoneSurrogate(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]bool{
		`"\ud83d\ude00"`: false, `"\\ud83d"`: false, `"\ud83d"`: true, `"\ude00\ud83d"`: true,
	} {
		if got := HasLoneSurrogate([]byte(raw)); got != want {
			t.Errorf("%s: %v", raw, got)
		}
	}
}
