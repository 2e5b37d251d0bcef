package queue

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestStatusHasFormerFields(t *testing.T) {
	t.Parallel()
	text, err := json.Marshal(new(Stats).Status(true))
	if err != nil || !strings.Contains(string(text), `"suspects":0`) {
		t.Errorf("%s %v", text, err)
	}
}
