package rules

import (
	"fmt"

	"pogod/server/web/rules/misspelt"
)

// Mistakes returns the values of a valid rule that are surely misspelt.
func (r *Rule) Mistakes() (all []*Error) {
	use := r.use()
	look := func(key string, list []string, find func(entry string) *misspelt.Finding) {
		for _, entry := range list {
			if f := find(entry); f != nil {
				all = append(all, &Error{key, entry, fmt.Errorf("has %s, but %s", misspelt.Quote(entry), f)})
			}
		}
	}

	exception := func(entry string) *misspelt.Finding { return misspelt.Exception(entry, use) }
	look("host", r.Host, misspelt.Host)
	look("path", r.Path, func(entry string) *misspelt.Finding { return misspelt.Pattern(entry, use) })
	look("regex", r.Regex, func(entry string) *misspelt.Finding { return misspelt.Regex(entry, use) })
	look("method", r.Method, func(entry string) *misspelt.Finding { return misspelt.Method(entry, r.Method) })
	look("except", r.Except, exception)
	look("except_routes", r.ExceptRoutes, exception)
	look("redirect", []string{r.Redirect}, r.misspeltTarget)
	look("rewrite", []string{r.Rewrite}, r.misspeltTarget)
	return all
}

func (r *Rule) misspeltTarget(target string) *misspelt.Finding {
	groups := func() int {
		var m matcher
		_ = m.compile(r) // the rule is valid
		return m.groups()
	}
	return misspelt.Target(target, r.Path, groups)
}

func (r *Rule) use() misspelt.Use {
	switch {
	case r.IsGuard():
		return misspelt.Guards
	case r.steers(), r.IfMissing:
		return misspelt.Steers
	}
	return misspelt.Labels
}
