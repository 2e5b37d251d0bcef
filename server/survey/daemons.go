package survey

import (
	"cmp"
	"context"

	"pogod/workers/daemons"
)

// Daemons finds the daemons that are failing. Unlike the other types here, it is not safe for concurrent use.
type Daemons struct {
	Inquiries Inquiries

	last map[string][]string // by the id of a member: its last answer
}

// Failing returns, by the name of a daemon, the other nodes on which it is failing. For a member that does not answer,
// its last answer counts: a daemon is not mended because its node is down.
func (d *Daemons) Failing(ctx context.Context) map[string][]string {
	answers := map[string][]string{}
	for _, r := range d.Inquiries.askAll(ctx, inquiry{Daemons: true}) {
		if r.err == nil && !r.member.Self {
			answers[r.member.ID] = r.Daemons
		}
	}

	nodes := map[string][]string{}
	for _, m := range d.Inquiries.Members.List() {
		if _, hasAnswered := answers[m.ID]; !hasAnswered {
			answers[m.ID] = d.last[m.ID]
		}
		for _, name := range answers[m.ID] {
			nodes[name] = append(nodes[name], cmp.Or(m.Name, m.ID))
		}
	}
	d.last = answers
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
