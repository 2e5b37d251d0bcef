package search

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/queue"
)

// laravel returns a payload with a serialized command. A ~ stands for a zero byte.
func laravel(command string) string {
	text, _ := json.Marshal(strings.ReplaceAll(command, "~", "\x00"))
	return `{"uuid":"1","displayName":"App\\Send","data":{"commandName":"App\\Send","command":` + string(text) + `}}`
}

const model = `O:45:"Illuminate\Contracts\Database\ModelIdentifier":2:` +
	`{s:5:"class";s:16:"App\Models\Order";s:2:"id";i:1234;}`

var printedSamples = []struct {
	payload       string
	finds, misses []string
}{
	{
		`{"order":1234,"mail":"Ren\u00e9e@example.org","paid":true,"note":null}`,
		[]string{
			"order: 1234", "Order:1234", "mail: renée@ex", "paid: true", "note: null",
			"order: 1234, mail: Renée@example.org, paid: true", "order: 1234, …", "order: 1234, mail: ••••••",
		},
		[]string{"order: 123", "order: 12345", "der: 1234", "mail: 1234", "paid: false", "order: 1234, paid: false"},
	},
	{`{"order": "1234"}`, []string{"order: 1234"}, []string{"order: 234"}},
	{`{"order":12345,"other":1234}`, nil, []string{"order: 1234"}},
	{`{"id":9007199254740993}`, []string{"id: 9007199254740993"}, []string{"id: 9007199254740992"}},
	{
		`{"cart":{"order":1234,"items":[7,8],"to":"Paris, France"}}`,
		[]string{"order: 1234", "items: [7, 8]", "items: 8", "to: Paris, France", "cart: {order: 1234, items: [7, 8]"},
		[]string{"items: 9", "cart: 1234", "items: [7]"},
	},
	{`{"body":"{\"order\":1234}"}`, []string{"order: 1234", "body: {order: 1234}"}, []string{"order: 123"}},
	{`{"order":1234,"text":"it is cut o`, []string{"order: 1234"}, nil},
	{"order: 12345, then order: 77", []string{"order: 12345", "order: 77"}, []string{"order: 1234"}},
	{
		laravel(`O:8:"App\Send":3:{s:8:"~*~order";i:1234;s:14:"~App\Send~name";s:4:"Zoë";s:4:"paid";b:1;}`),
		[]string{"order: 1234", "name: zoë", "order: 1234, name: Zoë, paid: true"},
		[]string{"order: 123", "order: 4", "paid: false"},
	},
	{
		laravel(`O:8:"App\Send":2:{s:5:"order";` + model + `s:5:"state";E:14:"App\State:Paid";}`),
		[]string{"order: Order 1234", "order: 1234", `state: App\State::Paid`},
		[]string{"order: Order 123", "order: User 1234"},
	},
	{
		`{"messenger":1,"php":"O:8:\"Envelope\":1:{s:7:\"message\";O:4:\"Send\":1:{s:5:\"order\";i:1234;}}"}`,
		[]string{"order: 1234", "message: Send"},
		[]string{"order: 12"},
	},
	{`a:2:{s:5:"order";i:1234;s:3:"ids";a:2:{i:0;i:7;i:1;i:8;}}`, []string{"order: 1234", "ids: [7, 8]"}, nil},
	{`a:1:{s:5:"order";i:1234`, nil, []string{"order: 1234"}},
}

func TestAPayloadIsFoundAsAListPrintsIt(t *testing.T) {
	t.Parallel()
	for _, s := range printedSamples {
		j := &queue.Job{Payload: []byte(s.payload)}
		for _, text := range s.finds {
			if !newPhrase(text).inJob(j) {
				t.Errorf("%q does not find %s", text, s.payload)
			}
		}
		for _, text := range s.misses {
			if newPhrase(text).inJob(j) {
				t.Errorf("%q finds %s", text, s.payload)
			}
		}
	}
}

// No payload and no search makes it panic, or run without end.
func FuzzPrinted(f *testing.F) {
	for _, s := range printedSamples {
		f.Add(s.payload, "order: 1")
	}
	f.Add(strings.Repeat(`{"a":[`, 10_000), "a: a")
	f.Add(`a:2000000000:{s:1:"a";s:2000000000:"`, "a: a")
	f.Fuzz(func(t *testing.T, payload, text string) {
		p, j := newPhrase(text), &queue.Job{Payload: []byte(payload)}
		if first := p.inJob(j); first != p.inJob(j) || string(j.Payload) != payload {
			t.Errorf("%q has changed %q, or itself", text, payload)
		}
	})
}
