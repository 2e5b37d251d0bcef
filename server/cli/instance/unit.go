package instance

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"pogod/internal/terminal"
	"pogod/server/cli/local"
)

// dropIn takes a user, and the group of the instance. docs/deployments.md has the same settings.
const dropIn = `# Written by "pogod instance add --user".
[Service]
User=%s
# The user keeps its own groups. The node needs one more, for its socket.
Group=
SupplementaryGroups=%s

# Jobs share /tmp with php-fpm, and write wherever the user may.
PrivateTmp=no
ProtectSystem=no

# sendmail and sudo gain privileges, which either of these would forbid.
NoNewPrivileges=no
ProtectKernelTunables=no
`

// HasSystemd reports whether systemd runs this machine.
func HasSystemd() bool { return local.Exists(filepath.Join(local.InstanceRoot, "run/systemd/system")) }

// Start starts an instance, now and at each boot. It returns when the node is ready, or has failed once.
func Start(ctx context.Context, name local.Instance) error {
	unit := name.Unit()
	if err := run(ctx, "systemctl", "enable", unit); err != nil {
		return fmt.Errorf("the instance is set up, but %s cannot be enabled: %w", unit, err)
	}

	if err := run(ctx, "systemctl", "start", unit); err != nil {
		return fmt.Errorf("the instance is set up, but its node has not started: %s\n"+
			`Correct that, and run "sudo systemctl restart %s". "sudo journalctl -u %[2]s" shows the log`,
			whyFailed(ctx, unit, err), unit)
	}
	return nil
}

// whyFailed returns the reason that the node has given to systemd, or else the error of its start.
func whyFailed(ctx context.Context, unit string, ofStart error) string {
	status, err := exec.CommandContext(ctx, "systemctl", "show", "--value", "--property", "StatusText", unit).Output()
	if why := strings.TrimSpace(string(status)); err == nil && why != "" {
		return terminal.Line(strings.TrimPrefix(why, "failed: "))
	}
	return ofStart.Error()
}

func (p *Plan) writeDropIn(root owner) error {
	file := p.Name.UserDropIn()
	if err := makeDir(filepath.Dir(file), 0o755, root); err != nil {
		return err
	}
	if err := os.WriteFile(file, fmt.Appendf(nil, dropIn, p.User(), p.Name.Group()), 0o644); err != nil {
		return err
	}
	return os.Chmod(file, 0o644) // whatever the umask is
}
