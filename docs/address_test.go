package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// clone is a repository with scripts/address.sh, and a page that names the address.
type clone struct {
	t   *testing.T
	dir string
}

func newClone(t *testing.T) clone {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	c := clone{t, t.TempDir()}
	c.write("scripts/address.sh", read(t, "scripts/address.sh"))
	c.write("scripts/progress.sh", read(t, "scripts/progress.sh"))

	address, err := c.run("scripts/address.sh")
	if err != nil {
		t.Fatal(err)
	}
	c.write("page.md", "git clone "+address+" pogod   # a placeholder"+": use another\nvcs "+address+"\n"+address+"-other\n")

	if said, err := c.run("sh", "-c", "git init --quiet && git add ."); err != nil {
		t.Fatal(said, err)
	}
	return c
}

func (c clone) write(name, text string) {
	name = filepath.Join(c.dir, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		c.t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o755); err != nil {
		c.t.Fatal(err)
	}
}

func (c clone) run(command ...string) (string, error) {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir = c.dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")} // without the variables of a git hook
	said, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(said)), err
}

func TestOneCommandFillsInTheAddress(t *testing.T) {
	c := newClone(t)
	first, _ := c.run("scripts/address.sh")

	for _, step := range []struct{ typed, want string }{
		{"https://host.example/shop/pogod.git", "https://host.example/shop/pogod"},
		{"git@host.example:shop/pogod-2.git", "https://host.example/shop/pogod-2"},
		{"ssh://git@host.example:2222/shop/pogod-3.git", "https://host.example/shop/pogod-3"},
		{"https://host.example:8443/a/b/pogod/", "https://host.example:8443/a/b/pogod"},
	} {
		if said, err := c.run("scripts/address.sh", step.typed); err != nil {
			t.Fatal(said, err)
		}

		address, _ := c.run("scripts/address.sh")
		page, _ := c.run("cat", "page.md")
		if address != step.want || page != "git clone "+step.want+" pogod\nvcs "+step.want+"\n"+first+"-other" {
			t.Errorf("after %s, the address is %s, and the page has\n%s", step.typed, address, page)
		}
	}
}

func TestTheAddressOfThePHPPackageFollows(t *testing.T) {
	const page = "vcs @-php\n[package](@-php), `@-php.git`, @.git and @-php."
	c := newClone(t)
	first, _ := c.run("scripts/address.sh")
	c.write("page.md", strings.ReplaceAll(page, "@", first))

	for _, address := range []string{"https://host.example/a/jobs", "https://host.example/a/jobs-php", first} {
		if said, err := c.run("scripts/address.sh", address+".git"); err != nil {
			t.Fatal(said, err)
		}

		if got, _ := c.run("cat", "page.md"); got != strings.ReplaceAll(page, "@", address) {
			t.Errorf("after %s.git, the page has\n%s", address, got)
		}
	}
}

func TestAWrongAddressChangesNothing(t *testing.T) {
	c := newClone(t)
	for _, typed := range []string{"", "pogod", "https://host.example", "https://host.example/a,b", "https://a.example/b\nc"} {
		if said, err := c.run("scripts/address.sh", typed); err == nil || !strings.Contains(said, "is no address") {
			t.Errorf("%q: %s, %v", typed, said, err)
		}
	}

	if changed, _ := c.run("git", "diff"); changed != "" {
		t.Error(changed)
	}
}
