package config

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

const localAuthority = "[web]\nacme_directory = 'https://127.0.0.1:21700'\n"

func TestDomainsAsTyped(t *testing.T) {
	t.Parallel()
	w := parsed(t, localAuthority+"domains = [' Shop.Test. ', 'BÜCHER.test', 'shop.test', 'faß.test']", nil).Web
	const want = "[shop.test xn--bcher-kva.test xn--fa-hia.test] [{[web] https_listen :443} {[web] plain_listen :80}]"
	if got := fmt.Sprint(w.HTTPS.Domains, w.Listeners()); got != want {
		t.Error(got)
	}
}

func TestDomainsRefused(t *testing.T) {
	t.Parallel()
	var many strings.Builder
	for i := range maxDomains + 1 {
		fmt.Fprintf(&many, "'n%d.test',", i)
	}
	for text, want := range map[string]string{
		"['https://a.test']": "without scheme", "['a.test:443']": "without scheme", "['*.a.test']": "wildcard",
		"['127.0.0.1']": "not the address", "['[::1]']": "not the address", "['']": "full domain",
		"['localhost']": "full domain", "['a..test']": "full domain", "['a.test..']": "full domain",
		"['a.test, b.test']": "full domain", "'a.test'": "a list", "[" + many.String() + "]": "at most 100",

		"['a.test']\ntls = { cert = 'c', key = 'k' }": "beside [web] tls",
		"['a.test']\nplain_listen = ':443'":           "another port",
		"['a.test']\nacme_email = 'ada'":              "one address",
	} {
		_, err := decode(Options{File: "f", Dir: "/srv", Env: vars{}.lookup},
			&document{name: "f", data: []byte(localAuthority + "domains = " + text)})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.50s: %v", text, err)
		}
	}
}

func TestFirstAndLastDomainNeedARestart(t *testing.T) {
	t.Parallel()
	off := parsed(t, localAuthority+"tls = { cert = 'c', key = 'k' }", nil)
	on := parsed(t, localAuthority+"domains = ['a.test']", nil)
	for running, read := range map[*Config]*Config{off: on, on: off} {
		next, restart := read.Over(running)
		if got := changed(running, next); len(got) > 0 || !slices.Equal(restart, []string{"[web] domains"}) {
			t.Errorf("it changes %q, and wants a restart for %q", got, restart)
		}
	}
}
