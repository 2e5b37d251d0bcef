package config

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/parse"
)

// The checks of single values. Their errors begin with a verb, so that the name of the key can come
// first: "[web] listen" + " must be host:port".

// rule says which values a key allows: in words for the documentation, and as a check.
type rule[T any] struct {
	words   string
	check   func(T) error
	choices []T // if it allows only these
}

func must[T any](words string, check func(T) error) rule[T] {
	return rule[T]{words: words, check: check}
}

var (
	aName         = must("1 to 128 bytes without space or /", parse.CheckName)
	aUniqueName   = must(aName.words+", unique", parse.CheckName)
	aPath         = must("a path", checkPath)
	aDirectory    = must("a directory", checkPath)
	aScript       = must("a PHP file, relative to app", checkPath)
	aSocket       = must(fmt.Sprintf("a path of at most %d bytes", MaxSocketPath), checkPath)
	aListener     = must("host:port (port 0 picks a free one)", checkListen)
	aPayloadSize  = must(between(1, MaxPayloadBytes).words, checkPayloadBytes)
	aProcessCount = between(0, MaxProcesses)
	aTimeLimit    = lasting(100*time.Millisecond, year)
	anyCount      = must("0 to 2^60", between(0, 1<<60).check)
	upToMillion   = between(0, 1_000_000)
	upToYear      = lasting(0, year)
)

// aSlowLimit has a lower bound, because an idle process wakes once within that time.
var aSlowLimit = must("0s, or 100ms to 24h", func(d time.Duration) error {
	if d != 0 && (d < 100*time.Millisecond || d > 24*time.Hour) {
		return fmt.Errorf("must be 0s, or 100ms to 24h, not %s", short(d))
	}
	return nil
})

// isWord reports whether a text is printable, and has no space and none of the forbidden characters.
func isWord(text, forbidden string) bool {
	return printable(text) == text && !strings.ContainsAny(text, forbidden+" \t")
}

func checkListen(addr string) error {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return fmt.Errorf(`must be host:port, such as "127.0.0.1:8080", not %q`, addr)
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil {
		return fmt.Errorf("must have a port from 0 to 65535, not %q", port)
	} else if strconv.FormatUint(n, 10) != port {
		return fmt.Errorf("must have a plain port number, not %q", port)
	}
	if !isWord(host, "/") {
		return fmt.Errorf("must have a host name or an IP address, not %q", host)
	}
	return nil
}

// IsExposed reports whether other machines may be able to reach Listen.
func (a *Admin) IsExposed() bool { return isExposed(a.Listen) }

func isExposed(listen string) bool {
	host, _, _ := net.SplitHostPort(listen)
	ip, err := netip.ParseAddr(host)
	return host != "localhost" && (err != nil || !ip.IsLoopback())
}

// checkExposed keeps the admin endpoint on loopback, unless it serves over TLS and asks for
// a token.
func checkExposed(a *Admin) error {
	if a.Insecure || !a.IsExposed() {
		return nil
	}

	missing := "tls and tokens"
	switch {
	case a.TLS != (TLS{}) && len(a.Tokens) > 0:
		return nil
	case a.TLS != (TLS{}):
		missing = "tokens"
	case len(a.Tokens) > 0:
		missing = "tls"
	}
	return fmt.Errorf(`is %q, which others can reach: set [admin] %s ("pogod admin token NAME" makes a token), `+
		`or use a loopback address, such as "127.0.0.1:8082"; --insecure skips this check`, a.Listen, missing)
}

var tokenHash = regexp.MustCompile(`^sha256:[0-9a-fA-F]{64}$`)

func checkHash(hash string) error {
	if tokenHash.MatchString(hash) {
		return nil
	}
	return errors.New(`must be "sha256:" and 64 hexadecimal digits, as "pogod admin token" prints it; ` +
		`the token itself does not belong here`)
}

func checkToken(t AdminToken, earlier []AdminToken) error {
	if t.Name == "" || t.Role == "" || t.Hash == "" {
		return errors.New(`must each have "name", "role" and "hash", as "pogod admin token" prints them`)
	}
	if slices.ContainsFunc(earlier, func(o AdminToken) bool { return o.Name == t.Name }) {
		return fmt.Errorf("must have each name once, not %q twice", t.Name)
	}
	return nil
}

// CheckAddress returns nil for host:port that another node can connect to.
func CheckAddress(addr string) error {
	host, port, err := net.SplitHostPort(addr)
	if err != nil || everywhere(host) || port == "0" {
		return fmt.Errorf(`must be an address that other nodes connect to, such as "node1:8083", not %q`, addr)
	}
	return checkListen(addr)
}

// checkOwn checks [cluster] listen when it is also the address at which the other nodes reach this
// one.
func checkOwn(addr string) error {
	if host, _, _ := net.SplitHostPort(addr); everywhere(host) {
		return fmt.Errorf(`is %q, which means every address of this machine: `+
			`set [cluster] advertise to the address that the other nodes use, such as "node1:8083"`, addr)
	}
	return nil
}

// everywhere reports whether a host means all addresses of a machine.
func everywhere(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "" || err == nil && ip.Unmap().IsUnspecified()
}

func checkJoin(addrs []string) error { return eachOnce("address", addrs, CheckAddress) }

// eachOnce checks each entry of a list, and that none is there twice.
func eachOnce(what string, list []string, check func(string) error) error {
	for i, entry := range list {
		if err := check(entry); err != nil {
			return err
		}
		if slices.Contains(list[:i], entry) {
			return fmt.Errorf("must name each %s once, not %q twice", what, entry)
		}
	}
	return nil
}

func oneOf(words ...string) rule[string] {
	last := len(words) - 1
	choice := `"` + strings.Join(words[:last], `", "`) + `" or "` + words[last] + `"`

	return rule[string]{words: choice, choices: words, check: func(s string) error {
		if slices.Contains(words, s) {
			return nil
		}
		err := fmt.Errorf("must be %s, not %q", choice, s)
		if w := nearest(s, words); w != "" {
			err = fmt.Errorf("%w: did you mean %q?", err, w)
		}
		return err
	}}
}

func checkPath(path string) error {
	switch {
	case path == "":
		return errors.New("must not be empty")
	case strings.ContainsRune(path, 0):
		return errors.New("must have no NUL character")
	case forShell.MatchString(path):
		return notExpanded(path, forShell.FindString(path), true)
	}
	return nil
}

func checkIndex(path string) error {
	if err := checkPath(path); err != nil {
		return err
	}
	if !filepath.IsLocal(path) || path == "." {
		return fmt.Errorf("must be a file in [web] root, not %q", path)
	}
	return nil
}

// checkAccessLog refuses a bare word other than its two keywords, which is more likely a mistake than a path.
func checkAccessLog(to string) error {
	if to == AccessOff || to == AccessLog {
		return nil
	}
	if err := checkPath(to); err != nil {
		return err
	}
	if !strings.ContainsAny(to, "/.") {
		return fmt.Errorf(
			`must be "off", "log" for the node's log, or the path of a file, such as "log/access.jsonl", not %q`, to)
	}
	return nil
}

func checkEnv(name, text string) error {
	switch {
	case name == "" || strings.ContainsAny(name, "=\x00"):
		return fmt.Errorf("must have names of variables, not %q", name)
	case strings.ContainsRune(text, 0):
		return fmt.Errorf("must have values without NUL, but the value of %q has one", name)
	}
	return nil
}

func between(least, most int64) rule[int64] {
	return inRange(least, most, func(n int64) string { return strconv.FormatInt(n, 10) })
}

func lasting(least, most time.Duration) rule[time.Duration] { return inRange(least, most, short) }

// inRange allows least, most and everything between them.
func inRange[T cmp.Ordered](least, most T, format func(T) string) rule[T] {
	words := format(least) + " to " + format(most)
	return must(words, func(v T) error {
		if v < least || v > most {
			return fmt.Errorf("must be %s, not %s", words, format(v))
		}
		return nil
	})
}

// short writes a duration as one would write it into the file: 1h, not 1h0m0s.
func short(d time.Duration) string {
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = s[:len(s)-2]
	}
	if strings.HasSuffix(s, "h0m") {
		s = s[:len(s)-2]
	}
	return s
}

// checkFailedTo also accepts "", so that one queue can turn off the default from [queue].
func checkFailedTo(name string) error {
	if name == "" {
		return nil
	}
	return parse.CheckName(name)
}

func checkPayloadBytes(n int64) error {
	if n < 1 || n > MaxPayloadBytes {
		return fmt.Errorf("must be 1 to %d (15 MiB, so that a job fits into one entry of the log), not %d: "+
			"keep larger data in a file or an object store, and push its name", MaxPayloadBytes, n)
	}
	return nil
}

func checkSocket(key, path string) error {
	if len(path) > MaxSocketPath {
		return fmt.Errorf(`must be at most %d bytes, the longest path of a unix socket, but %s has %d: `+
			`set %s to a shorter path, such as "/run/pogod/pogod.sock", or move data_dir`,
			MaxSocketPath, path, len(path), key)
	}
	return nil
}

// checkAdminSocket checks what depends on other values.
func checkAdminSocket(c *Config) error {
	if c.Admin.Socket == c.Node.Socket {
		return errors.New("must differ from [node] socket, to which PHP connects")
	}
	return checkReach(c, c.Admin.Socket, c.Admin.Group, "admin.sock")
}

// checkReach refuses a socket for a group in data_dir. example is a name for it in another directory.
func checkReach(c *Config, socket, group, example string) error {
	if group == "" || filepath.Dir(socket) != c.Node.DataDir {
		return nil
	}
	return fmt.Errorf(`is %s, where the group %s cannot reach it, because only the node may enter data_dir: `+
		`put it into a directory that the group can enter, such as "/run/pogod/%s"`, socket, group, example)
}

func checkGroup(name string) error {
	if name == "" || !isWord(name, ":/") {
		return fmt.Errorf("must be the name of a group, such as \"adm\", not %q", name)
	}
	return nil
}

func checkWithin(app, root string) error {
	if rel, err := filepath.Rel(app, root); err != nil || !filepath.IsLocal(rel) {
		return fmt.Errorf("must be in the application, %s, but is %s: move it there, or set [php] app", app, root)
	}
	return nil
}

func checkQueues(names []string) error {
	if len(names) == 0 {
		return errors.New("must name a queue: leave the key out for the queue \"default\"")
	}
	return eachOnce("queue", names, parse.CheckName)
}
