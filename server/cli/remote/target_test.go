package remote

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/server/cli/console"
)

func TestTokenFileHoweverSaved(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "token")
	for _, saved := range []string{"aB", "\uFEFFaB \r\n\r\n", "\xFF\xFEa\x00B\x00\r\x00\n\x00"} {
		if err := os.WriteFile(file, []byte(saved), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := tokenOf(file, "--token-file"); err != nil || got != "aB" {
			t.Errorf("%q: %q, %v", saved, got, err)
		}
	}
}

func TestAForbiddenSocketNamesItsOwner(t *testing.T) {
	t.Parallel()
	// Root may use every socket, so the kernel's answer is made up.
	err := unconnected(filepath.Join("/proc/1/none", "s"),
		&net.OpError{Op: "dial", Err: os.NewSyscallError("connect", syscall.EACCES)})
	if errors.Is(err, console.ErrUnreachable) ||
		!strings.Contains(err.Error(), `run this as root, with "sudo -u root pogod ..."`) {
		t.Error(err)
	}
}
