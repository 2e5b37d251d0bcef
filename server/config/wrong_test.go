package config

import (
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

const wrongPath = "testdata/wrong.txtar"

// wrongFile is a configuration that must be refused.
type wrongFile struct {
	data   []byte
	golden *txtar.File // its error
}

func wrongFiles(t testing.TB) (archive *txtar.Archive, all []wrongFile) {
	t.Helper()
	archive, err := txtar.ParseFile(wrongPath)
	if err != nil || len(archive.Files) < 100 {
		t.Fatal("too few wrong files:", err)
	}

	for pair := range slices.Chunk(archive.Files, 2) {
		name, form, _ := strings.Cut(pair[0].Name, ".")
		text := string(pair[0].Data)
		if form == "quoted" {
			text, err = strconv.Unquote(strings.TrimSpace(text))
		}
		if err != nil || len(pair) < 2 || pair[1].Name != name+".txt" {
			t.Fatalf("%s is malformed, or %s.txt does not follow it: %v", pair[0].Name, name, err)
		}
		all = append(all, wrongFile{[]byte(text), &pair[1]})
	}
	return archive, all
}

func TestWrong(t *testing.T) {
	t.Parallel()
	archive, files := wrongFiles(t)
	for _, file := range files {
		t.Run(strings.TrimSuffix(file.golden.Name, ".txt"), func(t *testing.T) {
			c, err := build(Options{File: "pogod.toml", Dir: "/srv/app", Env: vars{}.lookup},
				&document{name: "pogod.toml", data: file.data})
			if err == nil {
				t.Fatalf("accepted: %+v", c)
			}
			var e *Error
			if !errors.As(err, &e) || !errors.Is(err, ErrInvalid) {
				t.Fatalf("%T: %v", err, err)
			}

			got := err.Error() + "\n"
			if *update {
				file.golden.Data = []byte(got)
			}
			if want := string(file.golden.Data); got != want {
				t.Errorf("got\n%swant\n%s", got, want)
			}
		})
	}

	if *update {
		if err := os.WriteFile(wrongPath, txtar.Format(archive), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// FuzzLoad wants of any bytes an *Error or a Config that validates.
func FuzzLoad(f *testing.F) {
	_, files := wrongFiles(f)
	for _, file := range files {
		f.Add(file.data)
	}
	f.Add([]byte("[queue]\nmax_attempts = 0\n[queue.a]\nbackoff = []\n[[worker]]\nqueues = ['b']\n[[websocket.app]]\n" +
		"[php.ini]\na.b = 1\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		c, err := build(Options{File: "f", Dir: "/srv/app", Env: vars{}.lookup}, &document{name: "f", data: data})
		if err != nil {
			var e *Error
			if !errors.As(err, &e) {
				t.Fatalf("%T: %v", err, err)
			}
			for _, r := range err.Error() {
				if r < ' ' && r != '\n' && r != '\t' {
					t.Fatalf("control character in %q", err)
				}
			}
			if strings.Count(err.Error(), "\n") > 2 {
				t.Fatalf("too many lines: %q", err)
			}
			return
		}
		wantValid(t, c)
	})
}

func TestNameOfACaddyfileHidesNoMistakeInTOML(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"Caddyfile.prod":      "this is a Caddyfile",
		"from-caddyfile.toml": "from-caddyfile.toml:2:",
	} {
		_, err := parseTOML(&document{name: name, data: []byte("[node]\nname = a\n")})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
