package jobs

import (
	"slices"
	"testing"
	"time"

	"pogod/server/api"
)

func TestTheShortestReachComesFirst(t *testing.T) {
	t.Parallel()
	early, late := new(time.Unix(1, 0)), new(time.Unix(2, 0))
	queues := slices.Repeat([]api.Queue{{Queue: "calm", KeepsCompleted: true, CompletedSince: early}}, 9)
	got := reachOf(append(queues, []api.Queue{
		{Queue: "whole", KeepsCompleted: true, Acked: 1},
		{Queue: "unused"},
		{Queue: "busy", KeepsCompleted: true, CompletedSince: late},
		{Queue: "secret", Acked: 1},
	}...))

	want := []api.QueueReach{{Queue: "secret"}, {Queue: "busy", Since: late}, {Queue: "calm", Since: early}}
	if got.Total != 11 || len(got.Queues) != mostReaches || !slices.Equal(got.Queues[:3], want) {
		t.Errorf("%+v", got)
	}
}
