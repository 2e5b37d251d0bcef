package api

import "pogod/kv"

// The operations on values. A value may be secret, so the role read gets none. The application unserializes values, so
// none is relayed.
var (
	GetKVStatus = get[KVStatus](v1+"/kv", Readers, Route{
		ID: "getKVStatus", Tag: "values", Summary: "Get the sizes and totals of locks and values",
		Relayed: true,
	})
	GetValue = get[kv.Got](v1+"/kv/value", Operators|App, Route{
		ID: "getValue", Tag: "values", Summary: "Get a value",
		Description: `It sees every change that any node has confirmed. The code "condition not met" (7) says that ` +
			"the key has no value. Values may be secret, so the role read is not enough.",
		Query:   []Parameter{text("key", "The key.").required("hits")},
		Timeout: ChangeTimeout, AppQuery: []string{"key"}, Problems: []int{400, 413, 504},
	})
	SetValue = post[ValuePut, kv.Changed](v1+"/kv/set", Operators|App, Route{
		ID: "setValue", Tag: "values", Summary: "Set a value",
		Example: `{"key":"hits","value":"1","ttl":60}`,
		Routine: true, Numbered: true, MaxBody: valueBody, Problems: []int{400, 409, 413, 504, 507},
	})
	GetValues = post[ValueKeys, kv.GotMany](v1+"/kv/get-many", Operators|App, Route{
		ID: "getValues", Tag: "values", Summary: "Get the values of several keys",
		Description: "It changes nothing. The answer ends before the value that would exceed 2 MiB: ask again for the rest.",
		Example:     `{"keys":["hits","misses"]}`,
		Routine:     true, Poll: true, MaxBody: keysBody, MaxItems: kv.MaxKeys, Problems: []int{400, 413, 504},
	})
	SetValues = post[ValuesPut, kv.Outcome](v1+"/kv/set-many", Operators|App, Route{
		ID: "setValues", Tag: "values", Summary: "Set several values in one commit",
		Description: "Only after 507 may some be set and others not.",
		Example:     `{"keys":["hits","misses"],"values":["1","0"],"ttl":60}`,
		Routine:     true, Numbered: true, MaxBody: keysBody + 6*kv.MaxBytes, MaxItems: 2 * kv.MaxKeys,
		Problems: []int{400, 409, 413, 504, 507},
	})
	AddValue = post[ValuePut, kv.Changed](v1+"/kv/add", Operators|App, Route{
		ID: "addValue", Tag: "values", Summary: "Set a value if the key has none",
		Description: `The code "condition not met" (7) says that it has one.`,
		Example:     `{"key":"hits","value":"1","ttl":60}`,
		Routine:     true, Numbered: true, MaxBody: valueBody, Problems: []int{400, 409, 413, 504, 507},
	})
	IncrementValue = post[ValueIncrement, kv.Counted](v1+"/kv/increment", Operators|App, Route{
		ID: "incrementValue", Tag: "values", Summary: "Add to a counter",
		Description: `A key without a value counts as 0, and only such a key gets the ttl. The code "condition not ` +
			`met" (7) says that the sum would be over the limit. 409 says that the value is no integer, or that the ` +
			"sum does not fit into 64 bits.",
		Example: `{"key":"hits","ttl":60,"limit":100}`,
		Routine: true, Numbered: true, MaxBody: valueBody, Problems: []int{400, 409, 413, 504, 507},
	})
	DeleteValue = post[ValueDelete, kv.Changed](v1+"/kv/delete", Operators|App, Route{
		ID: "deleteValue", Tag: "values", Summary: "Delete a value",
		Description: `The code "condition not met" (7) says that the key has none, or not the expected one.`,
		Example:     `{"key":"hits"}`,
		Routine:     true, Numbered: true, MaxBody: valueBody, Problems: []int{400, 409, 413, 504},
	})
	ExtendValue = post[ValueExtend, kv.Changed](v1+"/kv/extend", Operators|App, Route{
		ID: "extendValue", Tag: "values", Summary: "Give a value a new time to live",
		Description: `The code "condition not met" (7) says that the key has none, or not the expected one.`,
		Example:     `{"key":"hits","ttl":60}`,
		Routine:     true, Numbered: true, MaxBody: valueBody, Problems: []int{400, 409, 413, 504},
	})
	ClearValues = post[ValueClear, kv.Cleared](v1+"/kv/clear", Operators|App, Route{
		ID: "clearValues", Tag: "values", Summary: "Delete the values whose keys begin with a prefix",
		Description: "It frees no lock.",
		Example:     `{"prefix":"shop:"}`,
		Routine:     true, MaxBody: valueBody, Problems: []int{400, 413, 504},
	})
)

// valueBody has room for the longest value, with each byte escaped as six.
const valueBody = 6*kv.MaxValue + lockBody

// ValuePut stores a value.
type ValuePut struct {
	Key   string `json:"key"`
	Value string `json:"value"`
	TTL   TTL    `json:"ttl,omitempty"`
}

// keysBody likewise has room for the most keys.
const keysBody = 6*kv.MaxKeys*kv.MaxKey + lockBody

// ValueKeys names several values.
type ValueKeys struct {
	Keys []string `json:"keys" schema:"maxItems: 1000"`
}

// ValuesPut stores several values.
type ValuesPut struct {
	Keys   []string `json:"keys" schema:"maxItems: 1000"`
	Values []string `json:"values" schema:"maxItems: 1000"` // one for each key; together they may have 2 MiB
	TTL    TTL      `json:"ttl,omitempty"`
}

// ValueIncrement adds to a counter.
type ValueIncrement struct {
	Key   string `json:"key"`
	By    int64  `json:"by,omitempty" default:"1"`
	TTL   TTL    `json:"ttl,omitempty"`
	Limit *int64 `json:"limit,omitempty"` // the greatest sum
}

// ValueDelete deletes a value.
type ValueDelete struct {
	Key      string  `json:"key"`
	Expected *string `json:"expected,omitempty"` // only if the key has this value
}

// ValueExtend gives a value a new time to live.
type ValueExtend struct {
	Key      string  `json:"key"`
	TTL      TTL     `json:"ttl"`
	Expected *string `json:"expected,omitempty"` // only if the key has this value
}

// ValueClear deletes the values whose keys have a prefix.
type ValueClear struct {
	Prefix string `json:"prefix,omitempty"` // without it, all values
}

// KVStatus is the answer of GetKVStatus.
type KVStatus struct {
	Locks    KVSize   `json:"locks"`
	Values   KVSize   `json:"values"`
	Capacity KVSize   `json:"capacity"` // of each of the two
	Waiters  int      `json:"waiters"`  // calls that wait for a lock on this node
	Totals   KVTotals `json:"totals"`
}

// KVSize is kv.Size in JSON.
type KVSize struct {
	Keys  uint64 `json:"keys"`
	Bytes uint64 `json:"bytes"`
}

// KVTotals is kv.Totals in JSON.
type KVTotals struct {
	Acquired  uint64 `json:"acquired"`  // locks that were taken
	Contended uint64 `json:"contended"` // tries that found their lock held
	Expired   uint64 `json:"expired"`   // locks whose time to live has ended
	Orphaned  uint64 `json:"orphaned"`  // tied locks whose session has ended
	Forced    uint64 `json:"forced"`    // locks that were released without their owner
	Full      uint64 `json:"full"`      // writes that were refused for the capacity
}

// KVStatusOf returns stats in JSON.
func KVStatusOf(s kv.Stats) KVStatus {
	return KVStatus{KVSize(s.Locks), KVSize(s.Values), KVSize(kv.Capacity), s.Waiters, KVTotals(s.Totals)}
}
