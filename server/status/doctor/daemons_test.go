package doctor

import (
	"testing"

	"pogod/server/api"
)

func TestAFailingDaemonIsOneFinding(t *testing.T) {
	t.Parallel()
	st := &api.Status{Daemons: []api.Daemon{
		{Name: "healed", LastExit: "SIGKILL"},
		{Name: "ssr", Failing: true, LastExit: "exit code 1"},
	}}
	st.Notes = []string{st.Daemons[1].Note()}

	p := &patient{}
	p.warnings("node", st)
	p.daemons("node", st.Daemons)
	if len(p.all) != 1 || p.all[0].Text != "daemon ssr keeps failing: exit code 1" || p.all[0].Level != Problem {
		t.Errorf("%+v", p.all)
	}
}
