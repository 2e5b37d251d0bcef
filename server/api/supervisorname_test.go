package api

import (
	"testing"
	"time"
)

func TestOnlyTheNamesOfASupervisorAreTakenForOne(t *testing.T) {
	t.Parallel()
	const pod = "pod-1/work-0000002a-60s" // jobs store it, so it stays readable
	if got := ProcessName(SupervisorName("pod-1", 42, time.Minute), 7); got != pod+"/7" {
		t.Error(got)
	}
	if after, ok := ParseSupervisorName(pod); !ok || after != time.Minute {
		t.Error(after, ok)
	}

	for worker, want := range map[string]string{
		pod + "/7": pod, pod + "/7:12:9f3a1c": pod, pod + "/7:a/work-b": pod, "/work-0000002a/7": "/work-0000002a",

		pod: "", pod + "/": "", pod + "/7x": "", "pod-1:42": "", "a/work-/7": "", "a/work-2a-60s/7": "",
		"a/work-0000002a-1s/7": "", "a/work-0000002a-60/7": "", "a/work-0000002a-0s/7": "", "a/work-0000002A/7": "",
	} {
		got, process, ok := SupervisorOf(worker)
		if got != want || ok != (want != "") || ok && process != 7 {
			t.Errorf("%s: %q %d %t", worker, got, process, ok)
		}
	}
}
