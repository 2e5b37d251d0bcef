package outbox_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/queue/queuetest"
)

// pushEach stands for pogo_queue_push_each among the calls.
const pushEach = "push_each"

// caller makes calls as PHP does, in JSON.
type caller struct {
	*queuetest.Node
	t      *testing.T
	client *client.Client
	api    *outbox.API
	origin command.Origin
}

func newCaller(t *testing.T, def queue.Definition) *caller {
	t.Helper()
	c, n, _ := queuetest.NewClient(t, def)
	return &caller{Node: n, t: t, client: c, api: outbox.New(c)}
}

func (k *caller) try(call, body string) (any, error) {
	if call == pushEach {
		return k.api.AnswerPushEach(k.t.Context(), []byte(body), k.origin)
	}
	return k.api.AnswerOutbox(k.t.Context(), call, []byte(body), k.origin)
}

// must makes a call that is not refused as a whole.
func (k *caller) must(call, body string) any {
	k.t.Helper()
	doc, err := k.try(call, body)
	if err != nil {
		k.t.Fatalf("%s %.200s: %v", call, body, err)
	}
	return doc
}

func (k *caller) answers(call, body, want string) {
	k.t.Helper()
	if got := asJSON(k.must(call, body)); got != want {
		k.t.Errorf("%s %s\n got %s\nwant %s", call, body, got, want)
	}
}

func asJSON(v any) string {
	b, _ := json.Marshal(v) // the tests have only plain values
	return string(b)
}

func TestTheLifeOfARow(t *testing.T) {
	t.Parallel()
	k := newCaller(t, queue.Definition{})
	const shop, ok = `{"outbox":"shop"`, `{"ok":true,"code":1,`
	const push = shop + `,"round":0,"keys":["a"],"pushes":[{"queue":"q","payload":"é"}]}`
	k.answers("look", shop+`}`, ok+`"round":0,"sweeper":"","swept_ago":null}`)
	k.answers("check", `{"pushes":[{"queue":"q","payload":"é"}]}`, ok+`"results":[{"ok":true,"code":1}]}`)

	pushed := ok + fmt.Sprintf(`"results":[{"ok":true,"id":"%d-%d","code":1}]}`, k.Now, k.Counter+1)
	k.answers("push", push, pushed)
	k.answers("push", push, pushed)
	place := k.Counter

	k.answers("sweep", shop+`,"sweeper":"v","waiting":2,"refused":1,"oldest":-0.5,"refusal":"full"}`,
		ok+`"leased":true}`)
	k.answers("sweep", shop+`,"sweeper":"w"}`, ok+`"leased":false}`)
	sight, err := k.client.Outboxes.Look(t.Context(), "shop")
	if want := (queue.OutboxReport{Waiting: 2, Refused: 1, Refusal: "full"}); err != nil || sight.Report() != want {
		t.Errorf("%+v, %v", sight.Report(), err)
	}

	k.Now += 1500
	k.answers("look", shop+`}`, ok+`"round":0,"sweeper":"v","swept_ago":1.5}`)
	for _, age := range []string{"1.501", "1e300"} {
		k.answers("receipts", shop+`,"older_than":`+age+`}`, ok+`"keys":[],"up_to":0,"more":false}`)
	}
	k.answers("receipts", shop+`,"older_than":1.5}`, ok+fmt.Sprintf(`"keys":["a"],"up_to":%d,"more":false}`, place))
	k.answers("forget", shop+fmt.Sprintf(`,"up_to":%d}`, place), ok+`"count":1}`)
	k.answers("forget", shop+fmt.Sprintf(`,"up_to":%d}`, place), ok+`"count":0}`)

	k.Now += 3500
	k.answers("look", shop+`}`, ok+`"round":1,"sweeper":"","swept_ago":5}`)
	k.answers("push", push, fmt.Sprintf(`{"ok":false,"code":7,"message":"push 0: %s",`+
		`"results":[{"ok":false,"code":7,"message":"%[1]s"}]}`, queue.ErrLookAgain))
}

func TestAWrongOptionHoldsBackNoOtherPush(t *testing.T) {
	t.Parallel()
	const pushes = `"pushes":[
		{"queue":"q","payload":"0","options":[]},
		{"queue":"q","payload":"1","options":{"colour":"red"}},
		{"queue":"q","payload":"2","options":{"delay":null,"unique_key":"u","name":"Mail"}},
		{"queue":"q","payload":"3","options":[5]},
		{"queue":"nowhere","payload":"4","options":null},
		{"queue":"q","payload":"5","options":{"unique_key":"u"}},
		{"queue":"q","payload":"6","options":{"priority":"high"}},
		{"queue":"q","payload":"7","options":{"each":[{}]}}]}`

	for call, head := range map[string]string{
		pushEach: `{`, "push": `{"outbox":"shop","keys":["0","1","2","3","4","5","6","7"],`,
	} {
		k := newCaller(t, queue.Definition{})
		k.origin = command.Origin{Kind: command.FromPage, Name: "GET /"}
		doc := k.must(call, head+pushes).(*outbox.Results)

		var got []string
		for _, r := range doc.Results {
			got = append(got, fmt.Sprint(r.Code, r.Invalid, r.Duplicate, r.ID != ""))
		}
		const pushed, invalid = "1 false false true", "5 true false false"
		want := []string{pushed, invalid, pushed, invalid, "6 false false false", "1 false true true", invalid, invalid}
		if asJSON(got) != asJSON(want) {
			t.Errorf("%s: %q, want %q", call, got, want)
		}
		if doc.OK || doc.Code != command.Failure || !strings.HasPrefix(doc.Message, "push 1: ") {
			t.Errorf("%s: %+v", call, doc)
		}

		for _, c := range k.Proposed {
			if c.Origin != k.origin.Encode() || (call == "push" && c.Key != string(c.Payload)) {
				t.Errorf("%s has proposed %+v", call, c)
			}
		}
	}
}

func TestBadArgumentsPushNothing(t *testing.T) {
	t.Parallel()
	k := newCaller(t, queue.Definition{})
	const good = `{"queue":"q","payload":"p"}`
	refuses := func(call, body, words string) {
		t.Helper()
		_, err := k.try(call, body)
		_, isOptionError := errors.AsType[client.OptionError](err)
		if !isOptionError || !strings.Contains(err.Error(), words) || len(err.Error()) > 300 {
			t.Errorf("%s %.100s: %.400v, want %q", call, body, err, words)
		}
	}

	for _, call := range append([]string{pushEach}, outbox.Calls...) {
		refuses(call, ``, "cannot be read")
		refuses(call, `{"`, "cannot be read")
		refuses(call, `7`, "cannot be a JSON number")
		refuses(call, `{} {}`, "one JSON object")
		refuses(call, `{"`+strings.Repeat("long", 1000)+`":1}`, "unknown field")
		refuses(call, strings.Repeat("[", 20_000), "cannot be")
	}
	for _, c := range [][3]string{
		{strings.Repeat("long", 1000), `{}`, "the calls are check, look,"},
		{pushEach, `{"pushes":[` + good + `,{"queue":"q"}]}`, `push 1 must have the strings "queue" and "payload"`},
		{pushEach, `{"pushes":[` + good + `,null]}`, "push 1 must have"},
		{pushEach, `{"pushes":[{"queue":"q","payload":7}]}`, `payload" cannot be a JSON number`},
		{pushEach, `{"pushes":[{"queue":"q","payload":"p","delay":7}]}`, `unknown field "delay"`},
		{pushEach, `{"pushes":{"a":` + good + `}}`, `"pushes" cannot be a JSON object`},
		{pushEach, `{"pushes":[{"queue":"q","payload":"` + "\xff" + `"}]}`, "UTF-8"},
		{pushEach, `{"pushes":[{"queue":"q","payload":"\ud800"}]}`, "UTF-8"},
		{"push", `{"outbox":"o","keys":["a","b"],"pushes":[` + good + `]}`, "one key for each push"},
		{"push", `{"outbox":"o","keys":[""],"pushes":[` + good + `]}`, "the key of a row"},
		{"push", `{"keys":["a"],"pushes":[` + good + `]}`, "the name of an outbox"},
		{"push", `{"outbox":"o","round":-1,"keys":["a"],"pushes":[` + good + `]}`, `"round" cannot be`},
		{"look", `null`, "the name of an outbox"},
		{"sweep", `{"outbox":"o"}`, "the sweeper"},
		{"receipts", `{"outbox":"o","older_than":"5"}`, `"older_than" cannot be a JSON string`},
		{"forget", `{"outbox":"o","up_to":1.5}`, `"up_to" cannot be`},
	} {
		refuses(c[0], c[1], c[2])
	}
	if len(k.Proposed) > 0 {
		t.Errorf("%+v", k.Proposed)
	}
}

func listOf(item string, n int) string { return "[" + strings.Repeat(item+",", n-1) + item + "]" }

func TestTheLimitsOfACall(t *testing.T) {
	t.Parallel()
	k := newCaller(t, queue.Definition{})
	const push = `{"queue":"q","payload":"p"}`
	for _, call := range []string{pushEach, "check"} {
		_, err := k.try(call, `{"pushes":`+listOf(push, command.MaxRecords+1)+`}`)
		queuetest.Want(t, "pushes", err, client.ErrTooMany)
		_, err = k.try(call, `{"pushes":[{"queue":"q","payload":"p","options":`+listOf("0", 200_000)+`}]}`)
		queuetest.Want(t, "values", err, client.ErrTooMany)
	}
	k.answers(pushEach, `{"pushes":[]}`, `{"ok":true,"code":1,"results":[]}`)
	if len(k.Proposed) > 0 {
		t.Errorf("%d commands were proposed", len(k.Proposed))
	}

	// What a payload has within its quotes counts for nothing.
	signs := asJSON(strings.Repeat(`\",:[{`, 100))
	doc := k.must(pushEach, `{"pushes":`+listOf(`{"queue":"q","payload":`+signs+`}`, command.MaxRecords)+`}`)
	if !doc.(*outbox.Results).OK || k.Stats("q").Gauges.Ready != command.MaxRecords {
		t.Errorf("%.300s", asJSON(doc))
	}
}
