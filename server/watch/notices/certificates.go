package notices

import (
	"fmt"
	"time"
)

// Certificate says that a domain needs a person, because its orders or revocations fail.
type Certificate struct {
	Domain  string
	Expires time.Time // zero: it has no certificate
	Failure string
}

func uncertified(c Certificate, now time.Time) finding {
	f := finding{topic: topic{CertificateFailed, c.Domain}, since: now, begins: true, lasts: true}
	f.text = func() string {
		state := "has no certificate"
		if !c.Expires.IsZero() {
			state = fmt.Sprintf("has a certificate until %s UTC", c.Expires.UTC().Format(time.DateTime))
		}
		return fmt.Sprintf(`Domain %s %s, and the last request to its authority has failed: %s. `+
			`See "pogod certificate ls".`, quoted(c.Domain), state, c.Failure)
	}
	return f
}
