package command

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/internal/tagged"
)

// What the state machine could not apply is refused by the node that makes it, and by the leader.
func TestBadOptionsNeverReachTheLog(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]Command{
		"priority":       {Options: (&Options{Priority: Some(10)}).Encode()},
		"key":            {Options: (&Options{UniqueKey: strings.Repeat("k", MaxKey+1)}).Encode()},
		"tag":            {Options: (&Options{Tags: []string{""}}).Encode()},
		"time":           {Options: (&Options{Expires: MaxTime + time.Second}).Encode()},
		"on_duplicate":   {Options: tagged.Uint(nil, optionOnDuplicate, 256+uint64(Replace))},
		"a later option": {Options: tagged.Uint(nil, 40, 1)},
		"a short list":   {Items: []byte("\x05a")},
		"a long list":    {Items: make([]byte, MaxRecords+1)},
	} {
		c.Op = PushMany
		if _, err := c.Append(nil); err == nil {
			t.Errorf("%s: a node makes it", name)
		}

		fields := tagged.Bytes(tagged.Bytes(nil, tagOptions, c.Options), tagItems, c.Items)
		batch := AppendBatch(nil, Batch{Commands: tagged.Item([]byte{byte(PushMany)}, fields)})
		if _, err := CheckBatch(batch); err == nil {
			t.Errorf("%s: the leader takes it", name)
		}
	}

	if o, err := DecodeOptions(allOptions.Encode()); err != nil || !reflect.DeepEqual(*o, allOptions) {
		t.Errorf("%+v, %v", o, err)
	}
}
