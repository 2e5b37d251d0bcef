package mesh

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// Each node reads its apps from its own file. Nothing fails at once when the files differ, so hubs compare them.

// appMark is what the nodes must agree on about an app.
type appMark struct {
	Key      string
	Secret   string // a signature that shows whether two secrets are the same
	Webhooks bool
}

func (m *Mesh) appMarks() map[string]*appMark {
	marks := map[string]*appMark{}
	for id, a := range m.apps {
		marks[id] = &appMark{a.Key, a.Mark(), a.WebhookURL != ""}
	}
	return marks
}

// Differences lists how the apps of the connected hubs differ from this hub's, such as `node3 has no app "shop"`.
func (m *Mesh) Differences() (all []string) {
	peers := m.view.Load().peers
	if len(peers) == 0 {
		return nil
	}

	names, own := m.Others(), m.appMarks()
	for _, p := range peers {
		for _, difference := range p.differences(own) {
			all = append(all, cmp.Or(names[p.node], p.node)+" "+difference)
		}
	}
	return all
}

func (p *peer) differences(own map[string]*appMark) (all []string) {
	for _, id := range slices.Sorted(maps.Keys(own)) {
		switch theirs := p.apps[id]; {
		case theirs == nil:
			all = append(all, fmt.Sprintf("has no app %q", id))
		case theirs.Key != own[id].Key:
			all = append(all, fmt.Sprintf("has another key for %q", id))
		case theirs.Secret != own[id].Secret:
			all = append(all, fmt.Sprintf("has another secret for %q", id))
		case theirs.Webhooks && !own[id].Webhooks:
			all = append(all, fmt.Sprintf("has a webhook_url for %q", id))
		case !theirs.Webhooks && own[id].Webhooks:
			all = append(all, fmt.Sprintf("has no webhook_url for %q", id))
		}
	}

	for _, id := range slices.Sorted(maps.Keys(p.apps)) {
		if own[id] == nil {
			all = append(all, fmt.Sprintf("has an app %q", id))
		}
	}
	return all
}
