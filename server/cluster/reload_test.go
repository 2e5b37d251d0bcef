package cluster

import (
	"errors"
	"strings"
	"testing"
)

// A member reloads another one, whoever leads meanwhile.
func TestReloadOfAnotherMember(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	done := make(chan error, 1)
	reload := func() { done <- b.Questions.Reload(t.Context(), c.id) } // ended by the outcome
	go reload()
	outcome := get(t, c.reload, "the reload")
	for _, id := range []string{c.id, a.id} { // the connection to the one that led is swept
		b.lead(id)
		get(t, b.changed, "who leads")
	}
	outcome <- nil
	if err := get(t, done, "the answer"); err != nil {
		t.Error(err)
	}
	go reload()
	get(t, c.reload, "the reload") <- errors.New("PHP Parse error")
	if err := get(t, done, "the answer"); err == nil || !strings.Contains(err.Error(), "PHP Parse error") {
		t.Error(err)
	}
	if err := b.Questions.Reload(t.Context(), other); !errors.Is(err, ErrDeclined) {
		t.Error(err)
	}
}
