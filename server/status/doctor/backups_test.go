package doctor

import (
	"os"
	"strings"
	"testing"

	"pogod/server/api"
)

func TestTheFileOfTheLastBackupIsLookedFor(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(dir+"/b", []byte("jobs"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		last  api.Backup
		level Level
		says  string
	}{
		{api.Backup{Node: "self", File: dir + "/b", Bytes: 4}, OK, "is not copied away"},
		{api.Backup{Node: "self", File: dir + "/b", Bytes: 9}, Warning, "has 4 bytes"},
		{api.Backup{Node: "self", File: dir + "/gone"}, Warning, "no such file"},
		{api.Backup{Node: "self", File: dir + "/b/below"}, Warning, "cannot be seen"},
		{api.Backup{Node: "self", File: dir + "/moved", Copied: true}, OK, "only the copy is left"},
		{api.Backup{Node: "self", File: dir + "/gone/b", Copied: true}, Warning, "no such file"},
		{api.Backup{Node: "peer", File: dir + "/gone"}, OK, "on that node"},
		{api.Backup{Node: "removed", File: dir + "/gone"}, Warning, "no such file"},
	} {
		st := api.Status{Backup: &c.last}
		st.Raft.Members = []api.Member{{ID: "self", Self: true}, {ID: "peer"}}

		p := answering(nil)
		p.backups(&st)
		if len(p.all) != 1 || p.all[0].Level != c.level || !strings.Contains(p.all[0].Text, c.says) {
			t.Errorf("%+v: %+v", c.last, p.all)
		}
	}
}
