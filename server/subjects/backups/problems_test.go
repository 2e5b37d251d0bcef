package backups

import (
	"os"
	"strings"
	"testing"

	"pogod/raftfsm/lastbackup"
	"pogod/server/config"
)

func TestTheFileOfTheLastBackupIsLookedFor(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(dir+"/b", []byte("jobs"), 0o600); err != nil {
		t.Fatal(err)
	}

	for last, want := range map[lastbackup.Record]string{
		{}:                                                "no backup was saved",
		{TakenAt: 1, File: dir + "/b", Bytes: 4}:          "",
		{TakenAt: 1, File: dir + "/b", Bytes: 9}:          "has 4 bytes",
		{TakenAt: 1, File: dir + "/gone"}:                 "no such file",
		{TakenAt: 1, File: dir + "/b/below"}:              "",
		{TakenAt: 1, File: dir + "/moved", Copied: true}:  "",
		{TakenAt: 1, File: dir + "/gone/b", Copied: true}: "no such file",
		{TakenAt: 1, File: dir + "/gone", Node: "peer"}:   "",
	} {
		s := New(Config{
			Last: func() lastbackup.Record { return last }, ClusterTime: func() int64 { return 1 },
			Current: func() *config.Config { return &config.Config{} }, IsPeer: func(id string) bool {
				return id == "peer"
			},
		})
		s.Probe()
		if got := s.Problems(); (len(got) > 0) != (want != "") || want != "" && !strings.Contains(got[0].Text, want) {
			t.Errorf("%+v: %+v", last, got)
		}
	}
}
