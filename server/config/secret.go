package config

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"unicode/utf8"

	"pogod/internal/private"
	"pogod/internal/textfile"
)

const (
	fileSuffix    = "_file"
	maxSecretFile = 64 << 10 // bytes
)

// secret reads the file that e names. e is the KEY_file form of the key base. The result is an
// entry base = "..." at the same place.
func (d *decoder) secret(name string, t *value, e *entry, base string) (*entry, error) {
	key := name + " " + e.key
	if e.val.kind != kindString {
		return nil, d.wrong(key, e.val, "a path in quotes")
	}
	if t.entry(base) != nil {
		return nil, fault(e.at, "%s cannot be used with %s: remove one", key, base)
	}
	if err := checkPath(e.val.text); err != nil {
		return nil, d.refuse(key, e.val, err)
	}

	path := d.pathAt(e.at, e.val.text)
	d.cfg.Web.OwnFiles = append(d.cfg.Web.OwnFiles, path)

	v := &value{kind: kindString, at: e.val.at, text: e.val.text, unset: errNotRead}
	if !d.options.Unset || d.signsWith(name) { // otherwise the secret is not needed
		text, err := readSecret(path)
		if err != nil {
			return nil, d.refuse(key, e.val, err)
		}
		v.text, v.unset = text, nil
	}
	return &entry{base, e.at, v}, nil
}

var errNotRead = errors.New("the file of the secret was not read")

// signsWith reports whether the options ask for the secrets of a table.
func (d *decoder) signsWith(header string) bool {
	return d.options.Secrets && header == appTable || d.options.ClusterSecret && header == "[cluster]"
}

// readSecret returns the text of a file, without the spaces and blank lines around it.
func readSecret(path string) (string, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return "", fmt.Errorf("must be a file that can be read, but: %w", err)
	case !info.Mode().IsRegular():
		return "", fmt.Errorf("must be a file, but %s is not: name another", path)
	}

	b, err := textfile.Read(path, maxSecretFile)
	if _, unreadable := errors.AsType[*fs.PathError](err); unreadable {
		return "", fmt.Errorf("must be a file that can be read, but: %w", err)
	} else if err != nil {
		return "", fmt.Errorf("must be a file with a secret, but %w", err)
	}

	if err := private.CheckSecret(path, info); err != nil {
		return "", fmt.Errorf("must be a file that other users cannot read or write, but %w", err)
	}

	text := strings.Trim(string(b), " \t\n")
	if !utf8.Valid(b) { // random bytes, of which any may look like a space
		text = strings.TrimSuffix(strings.TrimSuffix(string(b), "\n"), "\r")
	}
	if text == "" {
		return "", errors.New("must be a file with a secret, but " + path + " is empty")
	}
	return text, nil
}

// secretText finds a quoted value whose key suggests a secret. The closing quote may be missing.
var secretText = regexp.MustCompile(
	`(?i)([\w.-]*(?:secret|passw|pwd|token|credential|private|api_?key|hook_?url|hook\b|\burl\b)[\w.-]*["']?\s*=\s*)` +
		`(\[?\s*"(?:[^"\\]|\\.)*|\[?\s*'[^']*)`)

// masked hides the secrets in a line that an error shows. It keeps the line's length, so that the
// caret stays below its text.
func masked(line string) string {
	return secretText.ReplaceAllStringFunc(line, func(s string) string {
		m := secretText.FindStringSubmatch(s)
		if strings.HasSuffix(strings.TrimRight(strings.TrimRight(m[1], "= \t"), `"'`), fileSuffix) {
			return s // a path
		}
		hidden := strings.Map(func(r rune) rune {
			if r == '"' || r == '\'' || r == '[' || r == ' ' || r == '\t' {
				return r
			}
			return '*'
		}, m[2])
		return m[1] + hidden
	})
}

// formedSecret is a secret whose form is checked, unless Options.Unset has left something else in its place.
func formedSecret(to *string, r rule[string]) field {
	f := secret(to, r)
	decode := f.decode
	f.decode = func(d *decoder, key string, v *value) error {
		if v.unset != nil {
			*to = v.text
			return nil
		}
		return decode(d, key, v)
	}
	return f
}
