package survey

import (
	"context"

	"pogod/server/api"
)

// OthersProblems returns what the other members have found on themselves, by the titles of those that answer.
func (in Inquiries) OthersProblems(ctx context.Context) map[string][]api.HealthProblem {
	all := map[string][]api.HealthProblem{}
	for _, r := range in.askAll(ctx, inquiry{Problems: true}) {
		if !r.member.Self && r.err == nil {
			all[r.member.Title()] = r.Problems
		}
	}
	return all
}
