package functions

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"pogod/queue/client"
)

func TestRememberedOptionsAreThoseOfTheirText(t *testing.T) {
	t.Parallel()
	texts := []string{"", "[]", `{"delay":-1}`, `{"tags":["a"]` + strings.Repeat(" ", longestRemembered) + `}`}
	for i := range 2 * len(knownOptions{}) {
		texts = append(texts, fmt.Sprintf(`{"name":"%d","backoff":[1,%[1]d]}`, i))
	}

	var known knownOptions
	for _, text := range texts {
		want, refusal := client.ReadOptions([]byte(text))
		for range 2 {
			if got, err := known.read([]byte(text)); !reflect.DeepEqual(got, want) || !errors.Is(err, refusal) {
				t.Errorf("%s: %+v, %v", text, got, err)
			}
		}
	}
}
