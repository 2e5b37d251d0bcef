package reason

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"
)

// sample is a message with one gap. Its values leave it in its group, and each of its codes makes another.
type sample struct {
	form          string // CODE and VALUE mark the gaps
	codes, values []string
}

func list(items ...string) []string { return items }

var ids = list("7", "1234", "404", "503", "98765432")

var samples = []sample{
	{"The gateway answered CODE", list("402", "503", "302", "200"), nil},
	{"The gateway answered CODE for order VALUE", list("402", "503"), ids},
	{"Stripe CODE on invoice VALUE", list("402", "500"), ids},
	{"Could not charge customer VALUE: CODE", list("402", "503"), ids},
	{"Could not charge the customer: CODE", list("402", "503"), nil},
	{"Payment of order #VALUE failed (CODE)", list("402", "429"), ids},
	{"The webhook for user VALUE failed with CODE", list("404", "410"), ids},
	{"POST https://a.test/orders/VALUE CODE", list("402", "503"), ids},
	{"[payments] CODE Failure for order VALUE, CODE Failure", list("402", "503"), ids},
	{"Upstream gave HTTPCODE", list("404", "410"), nil},
	{"It failed: order=VALUE response=CODE", list("402", "503"), ids},
	{`It said {"user":VALUE,"result":CODE}`, list("402", "503"), ids},
	{"Stripe返回CODE", list("402", "503"), nil},
	{"[Stripe] CODE while charging order VALUE", list("402", "503"), ids},
	{"The gateway answered CODE access denied", list("401", "403"), nil},

	// Codes that are long, have a prefix, or stand in a quoted text.
	{"Order VALUE was not sent, code CODE", list("131026", "131047", "2147024894"), ids},
	{"It ended with ERR_CODE for cart_VALUE", list("1001", "1002"), ids},
	{"Refused with code PAY-CODE for INV-VALUE", list("1001", "1002"), ids},
	{`It said {"message":"Order VALUE failed with status code CODE"}`, list("402", "503"), ids},
	{`Uncaught exception with message 'HTTP CODE' for "VALUE"`, list("402", "503"), list("Room 404", "a 500 b")},
	{`The body was '{"error":{"status":"CODE"}}'`, list("402", "503"), nil},
	{`It threw "No charge: CODE Oops"`, list("402", "503"), nil},
	{`The worker said "the gateway answered CODE"`, list("402", "503"), nil},

	// Guzzle, and Laravel's client.
	{
		"GuzzleHttp\\Exception\\ClientException: Client error: `POST https://api.shop.test/v1/orders/VALUE` resulted " +
			"in a `CODE` response:\n{\"id\":VALUE}",
		list("402 Payment Required", "404 Not Found", "429 Too Many Requests", "429 ", "402 "),
		list("7", "404", "a-slug?page=2"),
	},
	{"Server error: `GET https://CODE/x/VALUE` resulted in a `503` response", list("a.test", "b.test"), ids},
	{
		"cURL error CODE: Failed after VALUE (see https://curl.haxx.se/libcurl/c/libcurl-errors.html)",
		list("6", "7", "28"), list("30001 milliseconds", "503 ms", "1 second"),
	},
	{"cURL error 7: Failed to connect to VALUE port 443", nil, list("10.0.0.1", "192.168.10.200", "2001:db8::1")},
	{
		"Illuminate\\Http\\Client\\RequestException: HTTP request returned status code CODE:\n{\"at\":VALUE}",
		list("402", "503", "301"), ids,
	},
	{`The API said {"error":{"status":CODE,"request_id":"VALUE","order_id":VALUE}}`, list("402", "503", "12"), ids},
	{`It said {"code": "CODE", "text": "VALUE"}`, list("card_declined", "expired_card", "17"), list("a", "b c")},

	// Symfony.
	{`HTTP CODE returned for "https://api.shop.test/orders/VALUE".`, list("402", "503"), ids},
	{`HTTP/1.1 CODE Oops returned for "VALUE".`, list("302", "503"), list("https://a.test/1", "https://b.test")},
	{`HTTP/2 CODE  returned for "https://a.test/VALUE".`, list("402", "503"), ids},
	{
		`Expected response code "250" but got code "CODE", with message "CODE <VALUE>: Recipient address rejected".`,
		list("550", "421", "450"), list("ada@example.org", "b.c+d@mail.example.com", "404@example.org"),
	},
	{`Got code "550", with message "550CODE No".`, list(" 5.1.1", " 5.7.1", "-5.2.1"), nil},
	{"CODE <VALUE>: try later", list("550", "421", "450 4.2.0", "450 4.7.1"), list("ada@example.org", "b@c.de")},
	{`Unable to send an email: Forbidden (code CODE).`, list("401", "403"), nil},
	{`The process has been signaled with signal "CODE".`, list("9", "11"), nil},
	{`The command "VALUE" failed. Exit Code: CODE(Unknown error)`, list("1", "137"), list("convert a.png", "ls")},

	// PDO.
	{"SQLSTATE[CODE]: it failed", list("23000", "40001", "42S02", "42S22", "HY000", "23P01"), nil},
	{"SQLSTATE[HY000]: General error: CODE row VALUE", list("1205", "1364", "5"), ids},
	{
		"Illuminate\\Database\\QueryException: SQLSTATE[23000]: Integrity constraint violation: CODE Duplicate entry " +
			"'VALUE' for key 'users.mail' (Connection: mysql, SQL: insert into users values (VALUE, 2026-01-02))",
		list("1062", "1213"), list("Ada Lovelace", "O'Brien", "404", "bob@example.org", ""),
	},
	{"SQLSTATE[HY000] [CODE] No connection to 'VALUE'", list("2002", "1045"), list("db", "replica")},
	{"MySQL: error CODE", list("1062", "1213"), nil},
	{"ORA-CODE: it failed", list("00942", "00060"), nil},

	// Stripe and AWS.
	{
		"(Status CODE) (Request req_VALUE) No such customer: 'cus_VALUE'",
		list("400", "404"), list("NffrFeUfNV2Hib", "9s6XKzkNRiz8i3", "NffrFeUfNVaHib"),
	},
	{
		"Error executing \"PutObject\" on \"https://b.s3.amazonaws.com/VALUE\"; AWS HTTP error: Client error: " +
			"`PUT https://b.s3.eu-west-1.amazonaws.com/VALUE` resulted in a `CODE` response:",
		list("403 Forbidden", "400 Bad Request"), list("a.pdf", "2026/12/report.csv"),
	},
	{
		"Rate exceeded (Service: Sqs, Status Code: CODE, Request ID: VALUE)",
		list("400", "503"), list("9f1c2e7a-abcd-4bef-a123-0c9d8e7f6a5b", "00000000-1111-4222-8333-444444444444"),
	},

	// PHP, and the system.
	{"fwrite(): Send of VALUE bytes failed with errno=CODE", list("32", "104"), ids},
	{"the script exited with CODE", list("1", "255"), nil},
	{"exit status CODE after VALUE", list("1", "2"), list("1.5s", "500ms", "1m30s")},
	{"COM failed, errorCode CODE", list("0x80004005", "0x80070005", "-1", "-2"), nil},
	{"Boom in /srv/releases/VALUE/app/Job.php:VALUE", nil, ids},
	{`App\Exceptions\HttpCODEException: no`, list("404", "500"), nil},
	{`Class "App\Jobs\CODE" not found`, list("One", "Two"), nil},
	{`App\Jobs\CODES3BucketJob has timed out.`, list("Sync", "Copy"), nil},

	// Values alone.
	{
		`No query results for model [App\Models\CODE] VALUE`,
		list("Order", "User"), list("7", "404", "3, 404, 5", "01ARZ3NDEKTSV4RRFFQ69G5FAV"),
	},
	{"order VALUE not found", nil, list("7", "404", "AB12CD", "2026-000123")},
	{"Order INV-VALUE is locked", nil, ids},
	{"The import returned VALUE rows", nil, ids},
	{"Unknown zip code VALUE", nil, list("75001", "10115")},
	{"It expired at VALUE", nil, list("2026-12-29T14:42:42+00:00", "2027-01-01 08:00:00", "Tue, 29 Dec 2026 10:00:00")},
	{`The file "VALUE" doesn't exist, and can't be made`, nil, list("a.pdf", "my report.doc", "l'été")},
	{"blob VALUE is missing", nil, list("da39a3ee5e6b4b0d", "0af3", "e5f1c")},
	{"VALUE", nil, list("", "\nsecond line", "\r\n")},
}

func orNone(items []string) []string {
	if items == nil {
		return list("")
	}
	return items
}

func TestCodesStayApartAndValuesDoNot(t *testing.T) {
	t.Parallel()
	groups := map[string]string{}
	for _, s := range samples {
		for _, code := range orNone(s.codes) {
			form := strings.ReplaceAll(s.form, "CODE", code)
			first := ShapeOf(strings.ReplaceAll(form, "VALUE", orNone(s.values)[0]))
			if other, taken := groups[first.Key()]; taken || !IsKey(first.Key()) {
				t.Errorf("one group has\n%s\n%s", form, other)
			}
			groups[first.Key()] = form

			for _, value := range s.values {
				if got := ShapeOf(strings.ReplaceAll(form, "VALUE", value)); got.Key() != first.Key() {
					t.Errorf("%q makes another group:\n%s\n%s", value, first.Pattern(), got.Pattern())
				}
			}
		}
	}
}

func TestALabelShowsWhatVaries(t *testing.T) {
	t.Parallel()
	const form = `order %d of "%s" got 503 after %d ms`
	s := ShapeOf(fmt.Sprintf(form, 7, "Ada", 30) + "\n#0 stack").Clone()
	for _, step := range []struct {
		order int
		user  string
		want  string
	}{
		{7, "Ada", `order 7 of "Ada" got 503 after 30 ms`},
		{8, "Ada", `order ‹…› of "Ada" got 503 after 30 ms`},
		{7, "Bob", `order ‹…› of "‹…›" got 503 after 30 ms`},
	} {
		s.Add(ShapeOf(fmt.Sprintf(form, step.order, step.user, 30)))
		if s.Label() != step.want {
			t.Errorf("%s, want %s", s.Label(), step.want)
		}
	}

	if got := s.Pattern(); got != `order ‹…› of "‹…›" got 503 after ‹…› ‹…›` || !strings.Contains(s.Label(), "30") {
		t.Errorf("%s and %s", got, s.Label())
	}
}

func FuzzShape(f *testing.F) {
	for _, s := range samples {
		f.Add(s.form)
	}
	f.Add(strings.Repeat(`é "a" 1 s http://1.a/ `, 400))
	f.Add(strings.Repeat("x", MaxLine-1) + " SQL: ")
	f.Fuzz(func(t *testing.T, text string) {
		label := ShapeOf(text).Label()
		if len(label) > 10*MaxLine || !utf8.ValidString(label) || strings.Contains(label, "\n") {
			t.Errorf("%q", label)
		}

		// One short reason is its own label.
		isPlain := len(text) < MaxLine/2 && utf8.ValidString(text) && !strings.ContainsAny(text, "\r\n")
		if isPlain && strings.ReplaceAll(label, Varies, "") != strings.ReplaceAll(text, Varies, "") {
			t.Errorf("%q has the label %q", text, label)
		}
	})
}
