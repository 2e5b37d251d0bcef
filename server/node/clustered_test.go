package node

import (
	"errors"
	"testing"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/status"
)

func TestAMemberThatStartsDeclinesWhatItsPeersAsk(t *testing.T) {
	t.Parallel()
	starting := &forPeers{hasPHP: true}
	if err := starting.reload(t.Context()); !errors.Is(err, cluster.ErrDeclined) {
		t.Error("a reload:", err)
	}
	if err := new(forPeers).reload(t.Context()); !errors.Is(err, api.ErrNoPHP) {
		t.Error("a reload without PHP:", err)
	}
	if _, err := starting.report(); !errors.Is(err, status.ErrStarting) {
		t.Error("a report:", err)
	}
	if _, known := starting.unwanted([]string{"mail"}); known {
		t.Error("it knows its queues already")
	}
}
