package config

import (
	"strings"
	"testing"
)

func TestConfigurationFromWindows(t *testing.T) {
	t.Parallel()
	const text = "[[schedule]]\nname = 's'\nevery = '1h'\ncommand = \"\"\"\none\ntwo\\r\n\"\"\"\n\n"
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	utf16 := "\xFF\xFE" + strings.Join(strings.Split(windows, ""), "\x00") + "\x00"
	load := func(saved string) (*Config, error) {
		return build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(saved)})
	}

	for _, saved := range []string{text, windows, "\uFEFF" + windows, utf16} {
		c, err := load(saved)
		if err != nil {
			t.Fatalf("%q: %v", saved, err)
		}
		if got := c.Schedules[0].Command; got != "one\ntwo\r\n" {
			t.Errorf("%q: %q", saved, got)
		}
	}
	if _, err := load(utf16[2:]); err == nil || !strings.Contains(err.Error(), "save it as UTF-8") {
		t.Error(err)
	}
}

func TestSecretHoweverSaved(t *testing.T) {
	t.Parallel()
	for saved, want := range map[string]string{
		"\uFEFFa B\r\n\r\n":                   "a B",
		"\n a B \r\n":                         "a B",
		"\xFF\xFEa\x00 \x00B\x00\r\x00\n\x00": "a B",
		" \x80\r\n \n":                        " \x80\r\n ",
	} {
		dir := secrets(t, map[string]string{"s": saved}, nil)
		if got, err := app(t, dir, `secret_file = "s"`, Options{Env: vars{}.lookup}); err != nil || got != want {
			t.Errorf("%q: %q, %v", saved, got, err)
		}
	}
}

func TestValuesWithoutQuotes(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		"010": "leading zero could mean octal", "[1, 07]": "leading zero could mean octal",
		"7d # a week": "unit needs quotes", "1h 30m": "unit needs quotes", "{ a = 10 MB }": "unit needs quotes",
		"True": "true or false, in small letters", "off": "true or false, in small letters",
		"“a”": "typographic", "production": "put text in quotes", "\u00A01": "no-break space",
	} {
		_, err := parseTOML(&document{name: "f", data: []byte("key = " + value + "\n")})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", value, err)
		}
	}
}

func TestKeyOfAScheduleElsewhere(t *testing.T) {
	t.Parallel()
	_, err := build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup},
		&document{name: "f", data: []byte("[[worker]]\ncommand = 'x'\n")})
	if err == nil || !strings.Contains(err.Error(), "the keys are") {
		t.Error(err)
	}
}
