package queuecmd

import (
	"strings"
	"testing"

	"pogod/server/api"
)

func TestAPayloadThatWasCutIsNotConverted(t *testing.T) {
	t.Parallel()
	cut := []byte("\ufeff" + strings.Repeat("1", api.MaxPush-2))
	if got := unmarked(cut); len(got) != len(cut) {
		t.Errorf("%d bytes have become %d, which a push takes", len(cut), len(got))
	}
}
