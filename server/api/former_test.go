package api

import (
	"encoding/json"
	"maps"
	"testing"
)

func TestFormerFields(t *testing.T) {
	t.Parallel()
	type fields = map[string]any
	leaving, starting, serving := Process{7, "draining"}, Process{8, "starting"}, Process{9, "ready"}
	for _, c := range []struct {
		of   any
		want fields
	}{
		{Web{Processes: 4}, fields{"processes": 4.0, "threads": 4.0}},
		{Worker{Name: "a", Processes: 2}, fields{"processes": 2.0, "threads": 2.0, "host": "worker/a"}},
		{Worker{Name: "schedule/a", Processes: 1}, fields{"host": "schedule/a"}},
		{Pool{Name: "b", Processes: 3}, fields{"processes": 3.0, "threads": 3.0, "host": "pool/b"}},
		{Pool{Name: "b"}, fields{"threads": 0.0, "host": ""}},
		{Host{Running: []Process{leaving, starting, serving}}, fields{"pid": 9.0, "state": "ready"}},
		{Host{Running: []Process{leaving, starting}}, fields{"pid": 8.0, "state": "starting"}},
		{Host{Running: []Process{leaving}}, fields{"pid": 7.0, "state": "draining"}},
		{Host{Processes: 1}, fields{"pid": 0.0, "state": "starting"}},
		{Host{Processes: 1, Restarts: 1}, fields{"pid": 0.0, "state": "waiting to restart"}},
		{Host{}, fields{"pid": 0.0, "state": "stopped"}},
	} {
		var got fields
		text, err := json.Marshal(c.of)
		if err != nil || json.Unmarshal(text, &got) != nil {
			t.Fatal(err)
		}

		maps.DeleteFunc(got, func(name string, _ any) bool { return c.want[name] == nil })
		if !maps.Equal(got, c.want) {
			t.Errorf("%s lacks %v", text, c.want)
		}
	}
}
