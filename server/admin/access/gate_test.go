package access

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"pogod/server/config/configtest"
)

// token returns the entry of a token that is its own name.
func token(name, role string) string {
	return fmt.Sprintf("[[admin.tokens]]\nname = %q\nrole = %q\nhash = 'sha256:%x'\n",
		name, role, sha256.Sum256([]byte(name)))
}

// A reload that succeeds with an older file does not undo what a later one has withdrawn.
func TestAnOvertakenReloadGivesNothingBack(t *testing.T) {
	t.Parallel()
	file := func(text string) Rights {
		c := configtest.Load(t, t.TempDir(), text)
		r, err := RightsOf(c, c)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	older := file(token("ada", "admin") + token("leaked", "admin") + token("new", "read"))
	later := file(token("ada", "read") + token("new", "read") + "[cluster]\nrevoked = ['w']\n")

	var g Gate
	g.Grant(file(token("ada", "admin") + token("leaked", "admin")))
	g.Begin()
	g.Withdraw(older)
	g.Withdraw(later)
	g.Withdraw(older) // a third reload, which has not succeeded
	g.Grant(older)
	if !g.inEffect.equal(later) {
		t.Errorf("%+v", g.inEffect)
	}
}
