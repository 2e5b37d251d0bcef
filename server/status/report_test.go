package status

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/server/api"
	"pogod/server/cluster"
)

func TestAReportIsCutToItsLimit(t *testing.T) {
	t.Parallel()
	busy := api.WorkerReport{}
	for pid := range 600 {
		busy.List = append(busy.List, api.Activity{PID: pid, Job: &api.RunningJob{Name: strings.Repeat("<", 256)}})
	}
	body, err := encodeWithin(&api.Report{Workers: []api.WorkerReport{busy, busy}}, cluster.MaxReport)

	var got api.Report
	if err != nil || len(body) > cluster.MaxReport || json.Unmarshal(body, &got) != nil {
		t.Fatal(len(body), err)
	}
	if !got.Cut || len(got.Workers) != 2 || len(got.Workers[0].List) == 0 {
		t.Errorf("cut: %v, %d workers", got.Cut, len(got.Workers))
	}
}
