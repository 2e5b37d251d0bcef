package cron

// line is a heap of schedules.
type line []*schedule

func (x *schedule) due() int64 {
	switch {
	case x.paused || x.slot == Never || x.uncomputable != "":
		return Never
	case !x.ahead:
		return x.slot
	}
	return max(x.slot+x.def.delay(x.id), x.retryAt)
}

func (l line) first() int64 {
	if len(l) == 0 {
		return Never
	}
	return l[0].due()
}

func (l line) Len() int           { return len(l) }
func (l line) Less(i, j int) bool { return l[i].due() < l[j].due() }
func (l line) Swap(i, j int) {
	l[i], l[j] = l[j], l[i]
	l[i].place, l[j].place = i, j
}

func (l *line) Push(x any) {
	x.(*schedule).place = len(*l)
	*l = append(*l, x.(*schedule))
}

func (l *line) Pop() any {
	last := len(*l) - 1
	x := (*l)[last]
	*l = (*l)[:last]
	return x
}
