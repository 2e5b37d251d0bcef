package queue

import (
	"fmt"
	"strings"
	"testing"
)

func TestAPayloadOfLaravelIsReadAsPHPReadsIt(t *testing.T) {
	t.Parallel()
	if got := fmt.Sprintf("%x", LaravelUUIDOf("x")); got != "2d711642b726b04401627ca9fbac32f5" {
		t.Errorf("a stored UUID would no longer be found: %s", got)
	}

	const foreign, noUUID = "foreign", "no UUID"
	nested := func(depth int) string {
		return `{"job":` + strings.Repeat("[", depth-1) + strings.Repeat("]", depth-1) + "}"
	}

	for payload, want := range map[string]string{
		`{"uuid":"a","job":"H@h"}`:                                "a",
		` { "j\u006fb" : false, "uuid" : "a\/b" } `:               "a/b",
		`{"uuid":"a","uuid":"b","job":null,"job":""}`:             "b",
		`{"pogodFailure":"why","uuid":"a","job":"H","job":null}`:  "a",
		`{"uuid":7,"job":"H@h","data":{"uuid":"a"}}`:              noUUID,
		`{"id":"1-2","queue":"q","reason":"","failed_at":"then"}`: noUUID,
		nested(512): noUUID,

		`{"id":"1-2","queue":"q","reason":null,"failed_at":"then"}`: foreign,
		`{"pogodFailure":"why","uuid":"a","job":null}`:              foreign,
		`{"uuid":"a","job":"H","job":null}`:                         foreign,
		`{"uuid":"a","Job":"H","data":{"job":"H"}}`:                 foreign,
		`{"job":"H","text":"\ud800"}`:                               foreign,
		`{"job":"H","n":01}`:                                        foreign,
		`{"job":"H","data":[1,]}`:                                   foreign,
		`{"job":"H"`:                                                foreign,
		`{"job":"H"} and more`:                                      foreign,
		`[{"job":"H"}]`:                                             foreign,
		`null`:                                                      foreign,
		``:                                                          foreign,
		nested(513):                                                 foreign,
	} {
		wantUUID := LaravelUUIDOf(want)
		if want == foreign || want == noUUID {
			wantUUID = LaravelUUID{}
		}
		if uuid, isLaravels := readLaravels([]byte(payload)); uuid != wantUUID || isLaravels == (want == foreign) {
			t.Errorf("%.80s: %x %v, want %s", payload, uuid, isLaravels, want)
		}
	}
}
