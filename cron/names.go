package cron

// Describe returns the name of the schedule with that id, and whether it is paused.
func (s *State) Describe(id string) (name string, paused, ok bool) {
	x := s.byID[id]
	if x == nil {
		return "", false, false
	}
	return x.name(), x.paused, true
}

// IDOfName returns the id of the schedule with that name.
func (s *State) IDOfName(name string) (id string, ok bool) {
	for _, x := range s.line {
		if x.name() == name {
			return x.id, true
		}
	}
	return "", false
}

// IDOfNumber returns the id of the schedule that a command names, or "".
func (s *State) IDOfNumber(number uint64) string {
	if x := s.byNumber[number]; x != nil {
		return x.id
	}
	return ""
}

// SlotIsOver reports whether the schedule with that id remembers a run for a slot, and all of them have ended.
func (s *State) SlotIsOver(id string, slot int64) (isOver bool) {
	x := s.byID[id]
	if x == nil {
		return false
	}

	for _, r := range x.runs {
		if r.Slot == slot && r.Outcome == Open {
			return false
		}
		isOver = isOver || r.Slot == slot
	}
	return isOver
}
