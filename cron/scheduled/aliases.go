package scheduled

import "slices"

// A key follows from the task's rule, which a framework may compute anew each month. The application cannot know
// under which key it has first listed such a task, so it names all that are possible.

// SetAliases notes the other keys that a task of the report may have had.
func (r *Report) SetAliases(key string, aliases []string) {
	if len(aliases) == 0 {
		return
	}
	if r.aliases == nil {
		r.aliases = map[string][]string{}
	}
	r.aliases[key] = aliases[:min(len(aliases), mostAliases)]
}

// mostAliases bounds the work for each change under the state machine's lock.
const mostAliases = 8

// aliasIDs returns the aliases with ids in place of all keys.
func (r *Report) aliasIDs(schedule string) map[string][]string {
	ids := map[string][]string{}
	for key, aliases := range r.aliases {
		id := ID(schedule, key)
		for _, alias := range aliases {
			ids[id] = append(ids[id], ID(schedule, alias))
		}
	}
	return ids
}

// resolveAliases gives each change of an unknown task the id of its first known alias, if there is one.
func (s *State) resolveAliases(changes []Change, aliases map[string][]string) {
	isKnown := func(id string) bool { return s.byID[id] != nil }
	for i := range changes {
		id := changes[i].Task
		if first := slices.IndexFunc(aliases[id], isKnown); first >= 0 && !isKnown(id) {
			changes[i].Task = aliases[id][first]
		}
	}
}
