package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestLongestSocket(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"pogod.sock", "s", "é"} {
		dir := "/" + strings.Repeat("d", MaxSocketPath-len(name)-2) + "/"
		c := parsed(t, fmt.Sprintf("[node]\nsocket = %q", dir+name), nil)

		letters := []rune(name)
		if want := dir + string(letters[:len(letters)-1]) + "A"; c.Admin.Socket != want {
			t.Errorf("%s, not %s", c.Admin.Socket, want)
		}
	}
}
