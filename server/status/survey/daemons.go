package survey

import (
	"cmp"
	"context"

	"pogod/workers/daemons"
)

// FailingDaemons returns, by the name of a daemon, the nodes on which it is failing. A member that does not answer
// has none.
func (in Inquiries) FailingDaemons(ctx context.Context) map[string][]string {
	nodes := map[string][]string{}
	for _, r := range in.askAll(ctx, inquiry{Daemons: true}) {
		for _, name := range r.Daemons {
			nodes[name] = append(nodes[name], cmp.Or(r.member.Name, r.member.ID))
		}
	}
	return nodes
}

func namesOfFailing(all []daemons.Status) (names []string) {
	for i := range all {
		if all[i].Failing {
			names = append(names, all[i].Name)
		}
	}
	return names
}
