package locks

import (
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/call"
)

// No value is ever logged.

func (h *routes) kvStatus(c *call.Call) (api.KVStatus, error) {
	stats, err := h.Store.Stats(c.Ctx)
	return api.KVStatusOf(stats), undecided(err)
}

func (h *routes) getValue(c *call.Call) (kv.Got, error) {
	var key string
	if err := c.ReadText("key", &key); err != nil {
		return kv.Got{}, err
	}
	v, err := h.Store.Get(c.Ctx, key)
	return v.Got(err), undecided(err)
}

func (h *routes) set(c *call.Call, asked api.ValuePut) (kv.Changed, error) {
	a, err := h.Store.Set(c.Ctx, asked.Key, asked.Value, call.Duration(asked.TTL))
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h *routes) getMany(c *call.Call, asked api.ValueKeys) (kv.GotMany, error) {
	found, err := h.Store.GetMany(c.Ctx, asked.Keys)
	return kv.GotMany{Outcome: kv.OutcomeOf(err), Values: found}, undecided(err)
}

func (h *routes) setMany(c *call.Call, asked api.ValuesPut) (kv.Outcome, error) {
	err := h.Store.SetMany(c.Ctx, asked.Keys, asked.Values, call.Duration(asked.TTL))
	c.Record("count", len(asked.Keys), "code", kv.Code(err))
	return kv.OutcomeOf(err), undecided(err)
}

func (h *routes) add(c *call.Call, asked api.ValuePut) (kv.Changed, error) {
	a, err := h.Store.Add(c.Ctx, asked.Key, asked.Value, call.Duration(asked.TTL))
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h *routes) increment(c *call.Call, asked api.ValueIncrement) (kv.Counted, error) {
	a, err := h.Store.Increment(c.Ctx, asked.Key, asked.By, call.Duration(asked.TTL), asked.Limit)
	return a.Counted(err), changedValue(c, asked.Key, err)
}

func (h *routes) delete(c *call.Call, asked api.ValueDelete) (kv.Changed, error) {
	a, err := h.Store.Delete(c.Ctx, asked.Key, asked.Expected)
	return a.Changed(err), changedValue(c, asked.Key, err)
}

func (h *routes) extend(c *call.Call, asked api.ValueExtend) (kv.Changed, error) {
	a, err := h.Store.Extend(c.Ctx, asked.Key, call.Duration(asked.TTL), asked.Expected)
	return a.Changed(err), changedValue(c, asked.Key, err)
}

// changedValue completes the audit line, and gives an error its status.
func changedValue(c *call.Call, key string, err error) error {
	c.Record("key", key, "code", kv.Code(err))
	return undecided(err)
}

func (h *routes) clear(c *call.Call, asked api.ValueClear) (kv.Cleared, error) {
	count, err := h.Store.Clear(c.Ctx, asked.Prefix)
	c.Record("prefix", asked.Prefix, "count", count)
	if err != nil {
		p := storeProblem(err)
		p.Partial, p.Count = count > 0, &count
		return kv.Cleared{}, p
	}
	return kv.Cleared{Outcome: kv.OutcomeOf(nil), Count: count}, nil
}
