package reason_test

import (
	"os"
	"strings"
	"testing"

	"pogod/queue/reason"
)

// The dashboard finds the same lines in these texts.
func TestTheOwnLineOfRealExceptions(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"laravel-query":    "/srv/shop/app/Billing/Gateway.php:5",
		"laravel-wrapped":  "/srv/shop/app/Jobs/Charge.php:10",
		"laravel-internal": "/srv/shop/app/Jobs/Charge.php:11",
		"laravel-type":     "/srv/shop/app/Billing/Gateway.php:4",
		"laravel-time-out": "/srv/shop/app/Jobs/Charge.php:16",
		"laravel-released": "/srv/shop/app/Jobs/Charge.php:10",
		"laravel-spent":    "",
		"symfony-wrapped":  "/srv/shop/src/ChargeHandler.php:8",
		"symfony-vendor":   "/srv/shop/src/ChargeHandler.php:6",
	} {
		text, err := os.ReadFile("../../server/admin/dashboard/test/traces/" + name + ".txt")
		if got := reason.OwnLine(string(text)); err != nil || got != want {
			t.Errorf("%s: %q, want %q (%v)", name, got, want, err)
		}
	}
}

func TestTheOwnLineOfOtherTexts(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("/ö", 200) + ".php:3"
	for text, want := range map[string]string{
		"":                                "",
		"PHP ended by SIGSEGV":            "",
		"no answer in time: 5":            "",
		"refused in /var/run/db.sock:5":   "",
		"E: in x in /a/b.php:":            "",
		"E in /a/vendor/b.php:1":          "",
		"E\nStack trace:\n#\n#1 (): \n(":  "",
		"Out of memory in /a/b.php:7":     "/a/b.php:7",
		`E: x in C:\a\b.php:7`:            `C:\a\b.php:7`,
		`E: x in C:\a\vendor\b.php:7`:     "",
		"E in /a/views/vendor/mail.php:2": "/a/views/vendor/mail.php:2",
		"E in /a/b.php:7\nStack trace:":   "/a/b.php:7",
		"E in " + long:                    long[len(long)-reason.MaxOwnLine+1:],

		"E in /a/worker.php:7\nStack trace:\n#0 {main}":                                 "/a/worker.php:7",
		"E in /a/vendor/b.php:1\nStack trace:\n#0 /a/worker.php(7): f()\n#1 {main}":     "",
		"E in /a/vendor/b.php:1\nCaused by F: x in /a/c.php:2\nStack trace:\n#0 {main}": "/a/c.php:2",
	} {
		if got := reason.OwnLine(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
