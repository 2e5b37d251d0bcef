package instance

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"pogod/server/cli/local"
	"pogod/server/config"
)

// given is a user that every system has.
const given = "daemon"

func planShop(t *testing.T, deployed string) *Plan {
	t.Helper()
	newMachine(t, "shop", "other", "etc/systemd/system")
	must(t, os.WriteFile("shop/pogod.toml", []byte(deployed), 0o644))
	p, err := NewPlan("shop", "shop", nothingListens)
	must(t, err)
	return p
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestAnInstanceOfAGivenUser(t *testing.T) {
	p := planShop(t, "[node]\nmode = 'development'\n[web]\nlisten = ':8080'\n[[worker]]\n")
	must(t, p.RunAs(given), p.write(owner{os.Geteuid(), os.Getegid()}))

	c, err := config.Load(config.Options{File: p.Name.File()})
	must(t, err)
	must(t, local.CheckInstance(c))
	if len(c.Workers) != 1 || c.Node.Group != "pogod-shop" {
		t.Errorf("%+v", c)
	}
	if unit, err := os.ReadFile(p.Name.UserDropIn()); !strings.Contains(string(unit), "\nUser="+given+"\n") {
		t.Errorf("%s %v", unit, err)
	}
	if s, _ := local.ServiceOf(p.Name.File()); s.User != local.OwnerOf(c.Node.DataDir) {
		t.Error("messages would name the user", s.User)
	}

	// A broken release of one application does not keep another from getting its ports.
	must(t, os.WriteFile("shop/pogod.toml", []byte("<<<"), 0o644))
	if other := add(t, "other", "other", nothingListens); other.Web.Listen == c.Web.Listen {
		t.Error("both have", c.Web.Listen)
	}
}

func TestNothingIsIncludedWithoutAUserOrAFile(t *testing.T) {
	planShop(t, "[[worker]]\n")
	if c := add(t, "shop", "shop", nothingListens); c.Node.Include != "" {
		t.Error(c.Node.Include)
	}

	p, err := NewPlan("other", "other", nothingListens)
	must(t, err)
	must(t, p.RunAs(given))
	if p.Includes || len(p.Warnings) != 1 {
		t.Errorf("%+v", p)
	}
}

func TestRefusalsOfAGivenUser(t *testing.T) {
	p := planShop(t, "[[wroker]]\n")
	wantError(t, p.RunAs(""), "--user must name a user")
	wantError(t, p.RunAs("no-such-user"), "--user must name a user")
	wantError(t, p.RunAs(given), "shop/pogod.toml:1:3: unknown section")
}

func TestWhatAnEarlierUserHasLeft(t *testing.T) {
	p := planShop(t, "")
	withoutUser := *p
	must(t, p.RunAs(given), p.checkLeftovers(), p.write(owner{os.Geteuid(), os.Getegid()}))

	wantError(t, p.checkLeftovers(), "sudo chown -R "+given+": "+p.Name.DataDir())
	wantError(t, withoutUser.checkLeftovers(), "pass --user")
}

func TestTheGuideHasTheSettingsOfTheDropIn(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/deployments.md")
	must(t, err)
	for line := range strings.Lines(fmt.Sprintf(dropIn, "www-data", "$name")) {
		if line[0] != '#' && !strings.Contains(string(guide), "\n"+line) {
			t.Errorf("it lacks %q", line)
		}
	}
}
