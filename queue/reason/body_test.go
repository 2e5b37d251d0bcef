package reason_test

import (
	"fmt"
	"testing"

	"pogod/queue/reason"
)

func TestTheCodeInAnAnswersBodyKeepsReasonsApart(t *testing.T) {
	t.Parallel()
	for _, body := range []string{
		`{"error":{"code":"%s","charge":"ch_%d"}}`,
		`{"error":"%s","order":%d}`,
		"{\n  \"code\": \"%s\",\n  \"order\": %d\n}",
	} {
		of := func(code string, order int) string {
			return "RequestException: HTTP request returned status code 402:\n" + fmt.Sprintf(body, code, order) +
				"\n in /app/Response.php:272\nStack trace:\n#0 " + fmt.Sprint("f", order%2 == 0)
		}

		declined, again, expired := of("card_declined", 10001), of("card_declined", 10002), of("expired_card", 10001)
		if reason.Key(declined) != reason.Key(again) || reason.Key(declined) == reason.Key(expired) {
			t.Errorf("%s\n%s", reason.ShapeOf(declined).Pattern(), reason.ShapeOf(expired).Pattern())
		}
	}
}
