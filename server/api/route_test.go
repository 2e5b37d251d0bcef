package api

import (
	"regexp"
	"strings"
	"testing"
)

func TestRoutesHaveRoles(t *testing.T) {
	t.Parallel()
	for _, r := range Routes() {
		if r.Roles == 0 {
			t.Errorf("%s has no roles", r)
		}
	}
}

func TestRoutesAreUnique(t *testing.T) {
	t.Parallel()
	inBraces := regexp.MustCompile(`\{\w+\}`)
	seen := map[string]*Route{}
	for _, r := range Routes() {
		for _, name := range []string{r.ID, inBraces.ReplaceAllString(r.String(), "{}")} {
			if other := seen[name]; other != nil {
				t.Errorf("%s and %s are both %s", other, r, name)
			}
			seen[name] = r
		}
	}
}

func TestRelayedRoutesCanBeRelayed(t *testing.T) {
	t.Parallel()
	for _, r := range Routes() {
		if r.Relayed && (r.Direct || !strings.HasPrefix(r.Path, v1+"/")) {
			t.Errorf("%s is Relayed, so it must be below %s and not Direct", r, v1)
		}
	}
}
