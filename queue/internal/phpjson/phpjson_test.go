package phpjson

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"testing"

	"pogod/internal/jsontext"
)

func TestItAgreesWithGoExceptForHalfSurrogates(t *testing.T) {
	t.Parallel()
	const whole = ` {"a\n":"x\u00e9\ud83d\ude00\/\\","b":[1,-0.5e+10,{"c":null},[]],"d":true, "e" : "","f":{}} `
	const signs = ` "\{}[],:-+.0eEu1d9` + "\n\x01"
	random, objects := rand.New(rand.NewPCG(1, 2)), 0

	for range 20_000 {
		text := []byte(whole)
		for range random.IntN(3) {
			text[random.IntN(len(text))] = signs[random.IntN(len(signs))]
		}
		text = text[:len(text)-random.IntN(2)*random.IntN(2)*random.IntN(len(text))]

		var decoded map[string]any
		_ = json.Unmarshal(text, &decoded) // it goes on after a number that is too large
		wantOK := decoded != nil && !jsontext.HasLoneSurrogate(text)
		got, want := map[string]string{}, map[string]string{}
		for name, value := range decoded {
			want[name], _ = value.(string)
		}
		ok := Members(text, func(name, value []byte) {
			name, _ = Text(name)
			value, _ = Text(value)
			got[string(name)] = string(value)
		})

		if ok != wantOK || ok && !maps.Equal(got, want) {
			t.Fatalf("%q: %v %q, want %v %q", text, ok, got, wantOK, want)
		}
		if ok {
			objects++
		}
	}
	if objects < 1000 || objects > 19_000 {
		t.Errorf("%d texts were objects", objects)
	}
}
