package config

import (
	"cmp"
	"slices"

	"pogod/internal/parse"
)

// Budget is one [budget.NAME], in the file of a node or of "pogod work".
type Budget struct {
	Name         string
	MaxProcesses int
}

// Budgets are in the order of the file.
type Budgets []Budget

// anyBudget stands for all in the documentation.
const anyBudget = "NAME"

func (b *Budget) table(effect Effect) table {
	return table{"[budget." + b.Name + "]", []key{
		row("max_processes", integer(&b.MaxProcesses, 0, between(1, MaxProcesses)).optional("none"), effect,
			"How many processes the workers with this budget have together. Each keeps its processes, "+
				"and those whose jobs wait share the rest evenly."),
	}, 0, b.Name, effect}
}

func budgetRow(to *string, effect Effect) key {
	return row("budget", text(to, "", aName), effect,
		"The NAME of a [budget.NAME]. With it, processes is 1 and max_processes the budget's, unless you set them.")
}

// Of returns the max_processes of a budget, 0 if there is none of that name.
func (all Budgets) Of(name string) int {
	if i := slices.IndexFunc(all, func(b Budget) bool { return b.Name == name }); i >= 0 {
		return all[i].MaxProcesses
	}
	return 0
}

// budgets decodes every [budget.NAME], each with decode.
func (d *decoder) budgets(all *Budgets, section *entry, decode func(table, *value) error) error {
	const form = "a budget is a table with a name: write [budget.NAME], and max_processes below it"
	if section.val.kind != kindTable {
		return fault(section.at, form)
	}

	for _, e := range section.val.entries {
		if e.val.kind != kindTable {
			return fault(e.at, form)
		}
		if err := parse.CheckName(e.key); err != nil {
			return fault(e.at, "the name of a budget %v", err)
		}

		b := appendNew((*[]Budget)(all))
		b.Name = e.key
		t := b.table(Live)
		if err := decode(t, e.val); err != nil {
			return err
		}
		if e.val.entry("max_processes") == nil {
			return fault(e.at, "%s must have max_processes", TableHeader(t.header))
		}
	}
	return nil
}

// joinBudget checks the nth [[worker]], from 1, against its budget, and completes its max_processes. taken has the
// processes that the earlier workers need of each budget.
func (d *decoder) joinBudget(all Budgets, taken map[string]int, nth int, name string, least int, most *int) error {
	written := d.sources[place{workerTable, nth, "budget"}].val
	if name == "" || written.unset != nil {
		return nil
	}
	header := TableHeader("[budget." + name + "]")
	if !slices.ContainsFunc(all, func(b Budget) bool { return b.Name == name }) {
		return fault(written.at, "there is no %s: add it, with max_processes", header)
	}

	size := all.Of(name) // 0: it is a variable that only the node knows
	if taken[name] += max(least, 1); size > 0 && taken[name] > size {
		return fault(written.at, "%s max_processes is %d, but its workers need at least %d: raise it, "+
			"or lower their processes", header, size, taken[name])
	}
	*most = cmp.Or(*most, size)
	return nil
}

// completeBudgets comes before the other defaults of the workers.
func (d *decoder) completeBudgets() error {
	taken := map[string]int{}
	for i := range d.cfg.Workers {
		w := &d.cfg.Workers[i]
		if w.Budget != "" && w.Processes == 0 {
			return fault(d.sources[place{workerTable, i + 1, "budget"}].val.at, "%s budget must not be set with "+
				"processes = 0, which means that you start the processes: remove one", workerTable)
		}
		if w.Budget != "" && w.Processes == notSet {
			w.Processes = 1
		}
		if err := d.joinBudget(d.cfg.Budgets, taken, i+1, w.Budget, w.Processes, &w.MaxProcesses); err != nil {
			return err
		}
	}
	return nil
}
