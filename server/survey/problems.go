package survey

import (
	"cmp"
	"context"

	"pogod/server/api"
)

// OthersProblems returns what the other members have found on themselves, by the names of those that answer.
func (in Inquiries) OthersProblems(ctx context.Context) map[string][]api.HealthProblem {
	all := map[string][]api.HealthProblem{}
	for _, r := range in.askAll(ctx, inquiry{Problems: true}) {
		if name := cmp.Or(r.member.Name, r.member.ID); !r.member.Self && r.err == nil {
			all[name] = append(all[name], r.Problems...)
		}
	}
	return all
}
