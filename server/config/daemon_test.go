package config

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"
)

func TestDaemonsAreRead(t *testing.T) {
	t.Parallel()
	c := parsed(t, "[php]\napp = '/srv/current'\n[[daemon]]\nname = 'a'\ncommand = 'x'\n"+
		"[[daemon]]\nname = 'b'\ncommand = 'y'\ndirectory = 'ssr'\nenv = { A = '1' }\n"+
		"stop_signal = 'quit'\nstop_timeout = '1m'\n"+
		"[[daemon]]\nname = 'c'\ncommand = 'z'\nstop_signal = 'SIGKILL'\nstdin_open = true\n", vars{})

	want := []Daemon{
		{"a", "x", "/srv/current", map[string]string{}, "TERM", 10 * time.Second, false},
		{"b", "y", "/srv/current/ssr", map[string]string{"A": "1"}, "QUIT", time.Minute, false},
		{"c", "z", "/srv/current", map[string]string{}, "KILL", 10 * time.Second, true},
	}
	if !reflect.DeepEqual(c.Daemons, want) {
		t.Errorf("%+v", c.Daemons)
	}
}

func TestTheNumberOfDaemonsIsLimited(t *testing.T) {
	t.Parallel()
	var text strings.Builder
	for i := range MaxDaemons + 1 {
		fmt.Fprintf(&text, "[[daemon]]\nname = 'd%d'\ncommand = 'x'\n", i)
	}

	file := &document{name: "f", data: []byte(text.String())}
	_, err := build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, file)
	if err == nil || !strings.HasPrefix(err.Error(), "f:301:3: there may be at most 100 [[daemon]] tables") {
		t.Error(err)
	}
}

func TestTheExamplesOfDaemonsLoad(t *testing.T) {
	t.Parallel()
	guide, err := os.ReadFile("../../docs/daemons.md")
	examples := regexp.MustCompile("(?s)```toml\n(.*?)```").FindAllStringSubmatch(string(guide), -1)
	if err != nil || len(examples) == 0 {
		t.Fatal("the guide has no example:", err)
	}
	for _, example := range examples {
		parsed(t, example[1], vars{})
	}
}
