package command

import (
	"errors"
	"strings"
	"testing"

	"pogod/internal/tagged"
)

func TestAnOriginOfALaterVersionIsNoError(t *testing.T) {
	t.Parallel()
	want := Origin{Kind: FromJob, Name: "n", Queue: "q", Job: JobID{1, 2}, Taker: "t"}
	if got, ok := DecodeOrigin(string(tagged.Bytes([]byte(want.Encode()), 40, "later"))); !ok || got != want {
		t.Errorf("%+v, %v", got, ok)
	}
	for _, encoded := range []string{"", "\xff", Origin{Kind: 200}.Encode()} {
		if got, ok := DecodeOrigin(encoded); ok {
			t.Errorf("%q is %+v", encoded, got)
		}
	}
}

func TestWhatDescribesAJobIsBounded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]Command{
		"a long origin": {Origin: strings.Repeat("o", maxOrigin+1)},
		"a long name":   {Each: each(Own{Name: strings.Repeat("n", MaxName+1)})},
		"many tags":     {Each: each(Own{Tags: strings.Fields(strings.Repeat("t ", MaxTags+1))})},
		"a unique key":  {Each: tagged.Item(nil, (&Options{UniqueKey: "k"}).Encode())},
		"a long delay":  {Each: each(Own{Delay: Some(uint64(MaxTime.Milliseconds()) + 1)})},
		"a long run":    {Each: each(Own{Timeout: 2 * MaxTime})},
		"a long list":   {Each: make([]byte, MaxRecords+1)},
		"a short list":  {Each: []byte("\x05a")},
		"a short item":  {Each: []byte("\x02\x19\x05")},
	} {
		c.Op = PushMany
		if _, err := c.Append(nil); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: a node makes it: %v", name, err)
		}

		fields := tagged.Bytes(tagged.Bytes(nil, tagOrigin, c.Origin), tagEach, c.Each)
		batch := AppendBatch(nil, Batch{Commands: tagged.Item([]byte{byte(PushMany)}, fields)})
		if _, err := CheckBatch(batch); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: the leader takes it: %v", name, err)
		}
	}
}

func each(all ...Own) (list []byte) {
	for _, own := range all {
		list = tagged.Item(list, own.Encode())
	}
	return list
}

func TestOwnTagsCountAsRecords(t *testing.T) {
	t.Parallel()
	c := Command{Op: PushMany, Items: make([]byte, 2), Each: each(Own{Tags: []string{"a", "b"}}, Own{})}
	alone := c.Records()
	c.Options = (&Options{Tags: []string{"shared"}}).Encode()
	if alone != 4 || c.Records() != 6 {
		t.Errorf("%d, and %d with a shared tag", alone, c.Records())
	}
}
