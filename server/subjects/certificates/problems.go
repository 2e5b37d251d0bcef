package certificates

import (
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/internal/certificate"
	"pogod/server/api"
	"pogod/server/subjects"
)

var (
	ends   = &subjects.Kind{Name: "certificate_ends", Over: "the certificate of {} was renewed", LogsChanges: true}
	failed = &subjects.Kind{
		Name: "certificate_failed", IsShared: true,
		One: "the trouble with the certificate of {}", More: "troubles with more certificates",
	}
	// A new cluster needs a moment for its first order.
	ofDomain = &subjects.Kind{Name: "domain_certificate", Patience: 8 * time.Second, Hides: failed, LogsChanges: true}
)

func (s *subject) problems() []subjects.Problem {
	all := slices.Clone(s.urgent.Get())
	for _, c := range s.files.Get() {
		if text, advice := endOf(c, time.Now()); text != "" {
			all = append(all, subjects.Problem{Kind: ends, Name: c.Of, Text: text, Advice: advice})
		}
	}
	for _, d := range s.Domains() {
		if d.Note != "" {
			all = append(all, subjects.Problem{Kind: ofDomain, Name: d.Domain, Text: d.Note})
		}
	}
	return all
}

// endOf says that a certificate expires soon or has expired. Otherwise its text is "".
func endOf(c api.Certificate, now time.Time) (text, advice string) {
	at, advice := c.ExpiresAt.Format(time.RFC3339), "put a new one into its files; pogod reloads them"
	switch {
	case !c.FormerUntil.IsZero():
		text = fmt.Sprintf("the certificate in the files of %s expired at %s, and the node keeps the "+
			"previous one until %s or a restart", c.Of, at, c.FormerUntil.Format(time.RFC3339))
	case !now.Before(c.ExpiresAt):
		text = fmt.Sprintf("the certificate of %s expired at %s, so clients refuse it", c.Of, at)
	case certificate.EndsSoon(c.ValidFrom, c.ExpiresAt, now):
		text = fmt.Sprintf("the certificate of %s expires at %s", c.Of, at)
	}
	return text, advice
}

// survey finds the domains of the whole cluster that need a person, because their orders or revocations fail.
func (s *subject) survey(context.Context, subjects.Round) error {
	entries, _ := s.Catalog().List() // the problem of a domain reports a failure

	var all []subjects.Problem
	for _, e := range entries {
		if !e.Urgent {
			continue
		}
		state := "has no certificate"
		if !e.Expires.IsZero() {
			state = fmt.Sprintf("has a certificate until %s UTC", e.Expires.UTC().Format(time.DateTime))
		}
		all = append(all, subjects.Problem{
			Kind: failed, Name: e.Domain, Advice: `see "pogod certificate ls"`,
			Text: fmt.Sprintf("domain %s %s, and the last request to its authority has failed: %s",
				subjects.Quoted(e.Domain), state, e.Failure),
			Public: `the last request for a domain's certificate has failed: see "pogod certificate ls"`,
		})
	}
	s.urgent.Set(all)
	return nil
}
