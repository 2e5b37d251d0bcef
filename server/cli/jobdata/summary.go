package jobdata

import (
	"regexp"
	"slices"
	"strings"
)

// The rule for secrets is that of the dashboard's payload.js.
const (
	secretParts = `(?:passw(?:or)?d|passphrase|secret|token|credential|authorization|cookie|signature|` +
		`(?:api|access|private)[-_ ]?key|card[-_ ]?number)`
	secretWords = `(?:^|[^a-z])(?:pass|pwd|otp|pin|cv[cv])`

	hidden      = "••••••"
	longestText = 1000 // bytes, which is more than a list shows
)

var (
	secretKey = regexp.MustCompile(`(?i)` + secretParts + `|` + secretWords + `(?:[^a-z]|$)`)

	// Each group ends where a secret begins.
	secretInText = regexp.MustCompile(`(?i)((?:` + secretParts + `[\w-]{0,32}|` + secretWords + `(?:[\d_-][\w-]{0,31})?)` +
		`\\*["']?\s?[=:;])|(\bBearer )\S{16}|(://[^/:@\s]{0,128}:)[^/@\s]{1,256}@`)

	headingKeys = []string{"to", "cc", "bcc", "subject"}
)

// Summary returns a job's own data as one text, or else the beginning of its payload. It hides what seems secret.
func Summary(payload string, tags []string) string {
	own, ok := read(payload)
	if !ok {
		return withoutSecrets(payload)
	}

	shown := own.members
	if own.isMail {
		shown = withRecipients(headingOf(shown), tags)
	}
	return strings.Join(lines(masked(shown)), ", ")
}

// headingOf leaves out the content of a mail, which may have a code or a link that signs in.
func headingOf(mail []value) []value {
	return slices.DeleteFunc(mail, func(m value) bool {
		isEmpty := m.kind == text && m.text == ""
		return isEmpty || !slices.Contains(headingKeys, m.key) && !m.isModel()
	})
}

// withRecipients takes them from the tags if the heading has none: they may have been cut off.
func withRecipients(heading []value, tags []string) []value {
	var tagged []string
	for _, tag := range tags {
		if address, ok := strings.CutPrefix(tag, "to:"); ok {
			tagged = append(tagged, address)
		}
	}
	if tagged == nil || slices.ContainsFunc(heading, func(m value) bool { return m.key == "to" }) {
		return heading
	}
	return slices.Insert(heading, 0, value{key: "to", kind: text, text: strings.Join(tagged, ", ")})
}

// masked hides secrets, and of an object all but its class: it may be a mail.
func masked(members []value) (shown []value) {
	for _, m := range members {
		switch {
		case secretKey.MatchString(m.key):
			m = value{key: m.key, kind: literal, text: hidden}
		case m.kind == object && !m.isModel():
			m = value{key: m.key, kind: literal, text: shortName(m.text)}
		default:
			m.text = withoutSecrets(m.text)
			m.members = masked(m.members)
		}
		shown = append(shown, m)
	}
	return shown
}

// withoutSecrets cuts a text where a secret seems to begin, as in a URL or in JSON.
func withoutSecrets(whole string) string {
	beginning := whole[:min(len(whole), longestText)]
	if found := secretInText.FindStringSubmatchIndex(beginning); found != nil {
		return beginning[:slices.Max(found[2:])] + hidden
	}
	return beginning
}
