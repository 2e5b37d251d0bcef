package command

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"pogod/internal/tagged"
)

func TestAnOriginOfALaterVersionIsNoError(t *testing.T) {
	t.Parallel()
	want := Origin{Kind: FromJob, Name: "n", Queue: "q", Job: JobID{1, 2}}
	if got, ok := DecodeOrigin(string(tagged.Bytes([]byte(want.Encode()), 40, "later"))); !ok || got != want {
		t.Errorf("%+v, %v", got, ok)
	}
	for _, encoded := range []string{"", "\xff", Origin{Kind: 200}.Encode()} {
		if got, ok := DecodeOrigin(encoded); ok {
			t.Errorf("%q is %+v", encoded, got)
		}
	}
}

func TestNamesAndOriginsAreBounded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]Command{
		"a long origin": {Origin: strings.Repeat("o", maxOrigin+1)},
		"a long name":   {Names: tagged.Item(nil, strings.Repeat("n", MaxName+1))},
		"a short list":  {Names: []byte("\x05a")},
	} {
		c.Op = PushMany
		if _, err := c.Append(nil); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: a node makes it: %v", name, err)
		}

		fields := tagged.Bytes(tagged.Bytes(nil, tagOrigin, c.Origin), tagNames, c.Names)
		batch := AppendBatch(nil, Batch{Commands: tagged.Item([]byte{byte(PushMany)}, fields)})
		if _, err := CheckBatch(batch); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: the leader takes it: %v", name, err)
		}
	}
}

// An option that changes what happens to the job must stay, so that the push is held back.
func TestALowerLevelDropsOnlyWhatDescribesAJob(t *testing.T) {
	t.Parallel()
	c := described[1]
	c.Options = (&Options{Name: "n", AtMostOnce: true}).Encode()
	before := c

	want := Command{Op: PushMany, Options: (&Options{AtMostOnce: true}).Encode()}
	if got := c.Within(At(1)); !reflect.DeepEqual(*got, want) || !reflect.DeepEqual(*c.Within(At(2)), before) {
		t.Errorf("at level 1 %+v, at level 2 %+v", got, c.Within(At(2)))
	}
}
