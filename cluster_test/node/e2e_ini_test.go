//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// iniCase is a setting, its value in TOML, and what PHP must see.
type iniCase struct{ name, toml, want string }

// asWritten is a string that must arrive unchanged.
func asWritten(name, text string) iniCase {
	quoted, _ := json.Marshal(text) // TOML has the same escapes
	return iniCase{name, strings.ReplaceAll(string(quoted), "${", "$${"), text}
}

func iniTable(header string, cases []iniCase) string {
	table := "\n[" + header + ".ini]\n"
	for _, c := range cases {
		table += fmt.Sprintf("%q = %s\n", c.name, c.toml)
	}
	return table
}

// changeable has settings that can change while PHP runs.
var changeable = []iniCase{
	asWritten("arg_separator.output", "&"),
	asWritten("session.cookie_samesite", "None"),
	asWritten("user_agent", "Off"),
	asWritten("from", "E_ALL"),
	asWritten("docref_ext", "1|2"),
	asWritten("error_prepend_string", " <b class=\"x\">it's\r\nprecision=3\n; ${HOME} $x \\"),
	asWritten("session.save_path", "tcp://h:1?a=b&c[]=d"),
	{"error_reporting", `"E_ERROR | (E_WARNING | E_NOTICE) & ~E_ERROR"`, "10"},
	{"ignore_repeated_errors", `"On"`, "1"},
	{"ignore_repeated_source", "true", "1"},
	{"session.use_cookies", `"OFF"`, ""},
	{"session.lazy_write", "false", "0"},
	{"unserialize_callback_func", `"none"`, ""},
	{"precision", "7", "7"},
}

// TestE2EIniOfPages also gives PHP all pairs of the pieces that php.ini treats specially.
func TestE2EIniOfPages(t *testing.T) {
	t.Parallel()
	cases := append([]iniCase{
		asWritten("sendmail_path", "/usr/bin/tee | /bin/cat"),
		asWritten("own.word", "None"),
		{"auto_prepend_file", `"none"`, ""},
		{"output_buffering", `"On"`, "1"},
	}, changeable...)
	pieces := []string{
		"", " ", "\t", "\n", "\r", "'", `"`, `\`, ";", "=", "$", "${A}", "&", "|", "^", "~", "!", "(", ")", "[", "#", "é",
		"null",
	}
	for _, first := range pieces {
		for _, second := range pieces {
			cases = append(cases, asWritten(fmt.Sprint("own.n", len(cases)), first+second))
		}
	}

	s := startSite(t, iniTable("php", cases))
	var names []string
	for _, c := range cases {
		names = append(names, c.name)
	}
	var got []any
	s.eval(t, &got, `return array_map(fn ($name) => ini_get($name) === false ? get_cfg_var($name) : ini_get($name), `+
		`explode(' ', '`+strings.Join(names, " ")+`'));`)
	for i, c := range cases {
		if got[i] != c.want {
			t.Errorf("%s = %s: %q", c.name, c.toml, got[i])
		}
	}
}

func TestE2EIniOfWorkers(t *testing.T) {
	t.Parallel()
	s := startSite(t, worker(t, "own", "plan.php", 1)+iniTable("worker", changeable))
	var steps []step
	for _, c := range changeable {
		steps = append(steps, step{"ini", c.name})
	}
	job := s.push(t, "own", always(append(steps, step{"ack"})...))
	s.await(t, "own", job, "ack", 1)

	notes := s.notes(t, "own", job, "ini")
	for i, c := range changeable {
		var got any
		if err := json.Unmarshal([]byte(notes[i].code()), &got); err != nil || got != c.want {
			t.Errorf("%s = %s: %s", c.name, c.toml, notes[i].code())
		}
	}
}
