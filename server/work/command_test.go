package work

import (
	"testing"

	"pogod/server/config"
)

func TestTheShellGivesWayOnlyToASingleProgram(t *testing.T) {
	t.Parallel()
	for line, givesWay := range map[string]bool{
		"php artisan queue:work --queue='a,b'": true, " ./worker >>log": true,

		"A=1 php x": false, "cd app && php x": false, "php x | tee log": false, "php x\nphp y": false, "exec php x": false,
		"(php x)": false, ". ./env.sh": false,
	} {
		c := &command{Command: config.Command{Line: line}}
		if got := c.cmd("name").Args[2]; (got == "exec "+line) != givesWay || !givesWay && got != line {
			t.Errorf("%q runs as %q", line, got)
		}
	}
}
