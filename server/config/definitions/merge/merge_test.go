package merge

import (
	"maps"
	"reflect"
	"slices"
	"testing"
	"time"

	"pogod/internal/pinned"
	"pogod/queue"
)

// Nodes change what they changed, not what their files have of old.
func TestChangeOfDefinitions(t *testing.T) {
	t.Parallel()
	base := queue.Definition{
		MaxMessages: 9, MaxBytes: 9000, MaxPayloadBytes: 1000, MaxAttempts: 3, VisibilityTimeout: time.Minute,
		Backoff:    []time.Duration{time.Second},
		MaxCrashes: 2, MaxFailed: 50, RetainFailed: time.Hour, MaxCompleted: 5, MaxIdempotencyKeys: 6, FailedTo: "dead",
		MaxCompletedBytes: 7, RetainCompleted: time.Minute,
	}
	with := func(f func(d *queue.Definition)) queue.Definition {
		d := base
		f(&d)
		return d
	}
	patient := with(func(d *queue.Definition) { d.MaxAttempts = 9 })
	slow := with(func(d *queue.Definition) { d.Backoff = []time.Duration{time.Hour} })
	both := with(func(d *queue.Definition) { d.MaxAttempts, d.Backoff = 9, []time.Duration{time.Hour} })
	of := func(d queue.Definition, queues map[string]queue.Definition) queue.Definitions {
		return queue.Definitions{Default: d, Queues: queues}
	}
	type queues = map[string]queue.Definition
	for name, c := range map[string]struct{ now, before, after, want queue.Definitions }{
		"an older file that has not changed": {
			of(base, queues{"mail": base, "sms": base}), of(base, queues{"mail": base}), of(base, queues{"mail": base}),
			of(base, queues{"mail": base, "sms": base}),
		},
		"an older file with a queue more": {
			of(base, queues{"mail": base, "sms": base}), of(base, queues{"mail": base}),
			of(base, queues{"mail": base, "fax": slow}), of(base, queues{"mail": base, "sms": base, "fax": slow}),
		},
		"what the cluster has already": {
			of(base, queues{"mail": base, "sms": slow}), of(base, queues{"mail": base}),
			of(base, queues{"mail": base, "sms": slow}), of(base, queues{"mail": base, "sms": slow}),
		},
		"a queue withdrawn": {
			of(base, queues{"mail": base, "sms": base}), of(base, queues{"mail": base, "sms": base}),
			of(base, queues{"mail": base}), of(base, queues{"mail": base}),
		},
		"one that another node withdrew": {
			of(base, queues{"mail": base}), of(base, queues{"mail": base, "sms": base}),
			of(base, queues{"mail": base, "sms": slow}), of(base, queues{"mail": base}),
		},
		"two nodes that change the same queue": {
			of(base, queues{"mail": patient}), of(base, queues{"mail": base}), of(base, queues{"mail": slow}),
			of(base, queues{"mail": both}),
		},
		"what all have in common": {
			of(patient, queues{"mail": base}), of(base, queues{"mail": base}), of(slow, queues{"mail": base}),
			of(both, queues{"mail": base}),
		},
	} {
		kept := c.now.Differences(of(base, nil))
		got := File(c.now, c.before, c.after)
		if d := got.Differences(c.want); len(d) > 0 {
			t.Errorf("%s: %q are others: %+v", name, d, got)
		}
		if !slices.Equal(kept, c.now.Differences(of(base, nil))) {
			t.Errorf("%s: what was in force has changed in memory", name)
		}
	}
	// A file that nobody has read yet adds what is not there, and changes nothing.
	now, file := of(base, queues{"mail": patient, "sms": base}), of(slow, queues{"mail": slow, "fax": slow})
	if d := File(now, Known(now, file), file).Differences(of(base,
		queues{"mail": patient, "sms": base, "fax": slow})); len(d) > 0 {
		t.Errorf("read for the first time: %q are others", d)
	}
	if d := now.Differences(file); !slices.Equal(d, []string{"", "fax", "mail", "sms"}) {
		t.Errorf("%q", d)
	}
}

// Whatever a definition has can be changed, also what is added to it later.
func TestChangeOfEachValue(t *testing.T) {
	t.Parallel()
	for i := range reflect.TypeFor[queue.Definition]().NumField() {
		var after queue.Definition
		switch f := reflect.ValueOf(&after).Elem().Field(i); f.Kind() {
		case reflect.Uint64, reflect.Uint8:
			f.SetUint(7)
		case reflect.Int64:
			f.SetInt(7)
		case reflect.String:
			f.SetString("7")
		case reflect.Struct:
			pinned.Fill(f.Addr().Interface())
		default:
			f.Set(reflect.ValueOf([]time.Duration{7}))
		}
		if got := changeQueue(queue.Definition{}, queue.Definition{}, after); !reflect.DeepEqual(got, after) {
			t.Errorf("%s: %+v", reflect.TypeFor[queue.Definition]().Field(i).Name, got)
		}
	}
}

// Schedules go by the same rule, each as one value.
func TestChangeOfSchedules(t *testing.T) {
	t.Parallel()
	type all = map[string]string
	for name, c := range map[string]struct{ now, before, after, want all }{
		"an older file that has not changed": {
			all{"a": "1", "b": "1"}, all{"a": "0"}, all{"a": "0"}, all{"a": "1", "b": "1"},
		},
		"the first of all": {nil, nil, all{"a": "1"}, all{"a": "1"}},
		"one more, one other, one withdrawn": {
			all{"a": "1", "b": "1", "c": "1"},
			all{"a": "1", "b": "1"},
			all{"a": "2", "d": "1"},
			all{"a": "2", "c": "1", "d": "1"},
		},
		"one that another node withdrew": {
			all{"a": "1"}, all{"a": "1", "b": "1"}, all{"a": "1", "b": "2"}, all{"a": "1"},
		},
		"one that another node has brought first": {all{"a": "1"}, nil, all{"a": "2"}, all{"a": "2"}},
	} {
		of := func(schedules all) queue.Definitions { return queue.Definitions{Schedules: schedules} }
		got := File(of(c.now), of(c.before), of(c.after))
		if !maps.Equal(got.Schedules, c.want) {
			t.Errorf("%s: %v, want %v", name, got.Schedules, c.want)
		}
		encoded, hash := got.Encode()
		if again, err := queue.DecodeDefinitions(encoded); err != nil ||
			!again.Equal(got) || queue.CheckDefinitions(encoded, hash) != nil {
			t.Errorf("%s: read again %+v, %v", name, again, err)
		}
	}
	now, file := queue.Definitions{Schedules: all{"a": "1"}}, queue.Definitions{Schedules: all{"a": "2", "b": "2"}}
	if got := File(now, Known(now, file), file); !maps.Equal(got.Schedules, all{"a": "1", "b": "2"}) {
		t.Errorf("read for the first time: %v", got.Schedules)
	}
	if d := now.ScheduleDifferences(file); !slices.Equal(d, []string{"a", "b"}) {
		t.Errorf("%q", d)
	}
}

// A need creates a missing queue, and never changes a declared one or removes any.
func TestChangeOfNeeds(t *testing.T) {
	t.Parallel()
	q := func(o queue.Source, attempts uint64) map[string]queue.Definition {
		return map[string]queue.Definition{"mail": {Source: o, MaxAttempts: attempts}}
	}
	need, table, old := q(queue.FromNeed, 3), q(queue.FromTable, 9), q(queue.Unmarked, 9)
	newNeed, bareTable := q(queue.FromNeed, 5), q(queue.FromTable, 3)
	for name, c := range map[string]struct{ now, before, after, want map[string]queue.Definition }{
		"a new need creates":                   {nil, nil, need, need},
		"an old need creates":                  {nil, need, need, need},
		"a new need leaves a table":            {table, nil, need, table},
		"a new need leaves an unmarked table":  {old, nil, need, old},
		"a new need leaves another need":       {need, nil, newNeed, need},
		"its end leaves a table":               {table, need, nil, table},
		"its end leaves an unmarked table":     {old, need, nil, old},
		"its end leaves another need":          {need, need, nil, need},
		"new defaults leave a table":           {table, need, newNeed, table},
		"new defaults leave an unmarked table": {old, need, newNeed, old},
		"new defaults reach a need":            {need, need, newNeed, newNeed},
		"new defaults reach an unmarked need":  {q(queue.Unmarked, 3), need, newNeed, newNeed},
		"a table replaces a need":              {newNeed, need, table, table},
		"a table marks its queue":              {old, table, table, table},
		"a table marks what a need has marked": {need, bareTable, bareTable, bareTable},
		"a table goes, and a need stays":       {table, table, need, need},
		"an old table does not come back":      {need, table, table, need},
		"its end leaves a need":                {need, table, nil, need},
	} {
		of := func(queues map[string]queue.Definition) queue.Definitions {
			return queue.Definitions{Default: queue.Definition{MaxAttempts: 3}, Queues: queues}
		}
		if got := File(of(c.now), of(c.before), of(c.after)); !got.Equal(of(c.want)) {
			t.Errorf("%s: %+v", name, got.Queues)
		}
	}

	now, file := queue.Definitions{Queues: need}, queue.Definitions{Queues: table}
	if got := File(now, Known(now, file), file); !got.Equal(file) {
		t.Errorf("the table of a node that joins: %+v", got.Queues)
	}
}
