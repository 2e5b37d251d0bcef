package members

import (
	"fmt"
	"strings"
	"testing"

	"pogod/server/api"
)

func TestAMemberSaysWhetherOneMoreFailureWouldStopTheCluster(t *testing.T) {
	t.Parallel()
	sound, dead := api.Member{Voter: true, Up: true, AppliedIndex: 9}, api.Member{ID: "d", Voter: true}
	slow, worker := api.Member{ID: "s", Voter: true, Up: true, AppliedIndex: 8}, api.Member{ID: "w", Credential: "c"}

	for want, all := range map[string][]api.Member{
		"[]":                                    {sound, sound, sound},
		"[member_down last]":                    {sound, sound, dead},
		"[member_behind last]":                  {sound, sound, slow},
		"[member_down]":                         {sound, sound, sound, sound, dead},
		"[member_down last member_behind last]": {sound, sound, sound, dead, slow},
		"[member_down member_down]":             {sound, dead, dead},
		"[member_down quiet]":                   {sound, worker},
	} {
		s := &subject{}
		s.due.Set(9)
		var got []string
		for _, p := range s.ofMembers(all) {
			got = append(got, p.Kind.Name)
			if strings.Contains(p.Text, "one more failure would stop the cluster") {
				got = append(got, "last")
			}
			if p.IsQuiet {
				got = append(got, "quiet")
			}
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%v, want %s", got, want)
		}
	}
}
