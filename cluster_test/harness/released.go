package harness

import (
	"errors"
	"os/exec"
	"strings"
	"testing"
)

// The commits that were released.
const (
	FirstRelease   = "a1fcf60"
	SecondRelease  = "187a82e"
	ThirdRelease   = "cb473ce"
	FourthRelease  = "e662735"
	FifthRelease   = "42a18d2"
	SixthRelease   = "52d9f02"
	SeventhRelease = "dfb7e03"
)

// noHistory is the exit status of scripts/release.sh where the checkout lacks the commit.
const noHistory = 3

// Released returns the directory with the pogod of a released commit. Its sources are in the directory above.
// A node runs that pogod from its next start if it is the node's bin.
//
// The test is skipped where the checkout does not have the commit.
func Released(t *testing.T, commit string) string {
	t.Helper()
	return buildRelease(t, commit)
}

// ReleasedWithPHP is Released, but the directory also has pogod-host and pogo.so, if the commit has them.
func ReleasedWithPHP(t *testing.T, commit string) string {
	t.Helper()
	return buildRelease(t, commit, "--php")
}

func buildRelease(t *testing.T, commit string, flags ...string) string {
	t.Helper()
	var said strings.Builder
	cmd := exec.CommandContext(t.Context(), "../../scripts/release.sh", append(flags, commit)...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == noHistory {
		t.Skipf("%s needs the release %s: %s", t.Name(), commit, said.String())
	}
	if err != nil {
		t.Fatalf("build the release %s: %v\n%s", commit, err, said.String())
	}
	return strings.TrimSpace(string(out))
}
