package queuejson

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/queue"
)

func TestStatusHasFormerFields(t *testing.T) {
	t.Parallel()
	text, err := json.Marshal(OfQueue(new(queue.Stats), true))
	if err != nil || !strings.Contains(string(text), `"suspects":0`) {
		t.Errorf("%s %v", text, err)
	}
}
