package locks

import (
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/call"
)

// values reads and changes values. No value is ever logged.
type values struct {
	store Store
}

func (h values) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.GetKVStatus, h.kvStatus),
		call.Answer(api.GetValue, h.getValue),
		call.WithBody(api.SetValue, h.set),
		call.WithBody(api.GetValues, h.getMany),
		call.WithBody(api.SetValues, h.setMany),
		call.WithBody(api.AddValue, h.add),
		call.WithBody(api.IncrementValue, h.increment),
		call.WithBody(api.DeleteValue, h.delete),
		call.WithBody(api.ExtendValue, h.extend),
		call.WithBody(api.ClearValues, h.clear),
	}
}

func (h values) kvStatus(c *call.Call) (api.KVStatus, error) {
	stats, err := h.store.Stats(c.Ctx)
	return api.KVStatusOf(stats), undecided(err)
}

func (h values) getValue(c *call.Call) (kv.Got, error) {
	var key string
	if err := c.ReadText("key", &key); err != nil {
		return kv.Got{}, err
	}
	v, err := h.store.Get(c.Ctx, key)
	return v.Got(err), undecided(err)
}

func (h values) set(c *call.Call, asked api.ValuePut) (kv.Changed, error) {
	a, err := h.store.Set(c.Ctx, asked.Key, asked.Value, call.Duration(asked.TTL))
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h values) getMany(c *call.Call, asked api.ValueKeys) (kv.GotMany, error) {
	found, err := h.store.GetMany(c.Ctx, asked.Keys)
	return kv.GotMany{Outcome: kv.OutcomeOf(err), Values: found}, undecided(err)
}

func (h values) setMany(c *call.Call, asked api.ValuesPut) (kv.Outcome, error) {
	err := h.store.SetMany(c.Ctx, asked.Keys, asked.Values, call.Duration(asked.TTL))
	c.Record("count", len(asked.Keys), "code", kv.Code(err))
	return kv.OutcomeOf(err), undecided(err)
}

func (h values) add(c *call.Call, asked api.ValuePut) (kv.Changed, error) {
	a, err := h.store.Add(c.Ctx, asked.Key, asked.Value, call.Duration(asked.TTL))
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h values) increment(c *call.Call, asked api.ValueIncrement) (kv.Counted, error) {
	a, err := h.store.Increment(c.Ctx, asked.Key, asked.By, call.Duration(asked.TTL), asked.Limit)
	return a.Counted(err), changedValue(c, asked.Key, err)
}

func (h values) delete(c *call.Call, asked api.ValueDelete) (kv.Changed, error) {
	a, err := h.store.Delete(c.Ctx, asked.Key, asked.Expected)
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h values) extend(c *call.Call, asked api.ValueExtend) (kv.Changed, error) {
	a, err := h.store.Extend(c.Ctx, asked.Key, call.Duration(asked.TTL), asked.Expected)
	return a.Changed(err), changedValue(c, asked.Key, err)
}

// changedValue completes the audit line, and gives an error its status.
func changedValue(c *call.Call, key string, err error) error {
	c.Record("key", key, "code", kv.Code(err))
	return undecided(err)
}

func (h values) clear(c *call.Call, asked api.ValueClear) (kv.Cleared, error) {
	count, err := h.store.Clear(c.Ctx, asked.Prefix)
	c.Record("prefix", asked.Prefix, "count", count)
	if err != nil {
		p := storeProblem(err)
		p.Partial, p.Count = count > 0, &count
		return kv.Cleared{}, p
	}
	return kv.Cleared{Outcome: kv.OutcomeOf(nil), Count: count}, nil
}
