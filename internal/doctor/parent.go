package doctor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"strings"
	"time"

	"pogod/internal/link"
)

// parent says whether PHP hosts are forked, and why not.
func (p *patient) parent(ctx context.Context) {
	const check = "PHP processes"
	program := link.HostProgram()
	if program == "" {
		return
	}

	ini := map[string]string{}
	if dir := p.cfg.PHP.ExtensionDir; dir != "" {
		ini["extension_dir"] = dir
	}
	maps.Copy(ini, p.cfg.PHP.Ini)

	switch word, err := askParent(ctx, program, ini); {
	case err != nil:
		p.problem(check, "do what it says, or mend the php.ini of embed", "PHP does not start: %v", err)
	case !p.cfg.PHP.Fork:
		p.ok(check, "each starts PHP by itself: [php] fork is false")
	case word != "ready":
		p.ok(check, "each starts PHP by itself: %s", strings.TrimPrefix(word, "plain "))
	default:
		p.ok(check, "forked from a parent, whose opcache and APCu they share")
	}
}

// askParent starts a parent (phpext/ext/parent.c) and returns its first word. It has a pipe in the
// place of its socket, and so ends after that.
func askParent(ctx context.Context, program string, ini map[string]string) (string, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer func() { _ = r.Close() }()

	ctx, cancel := context.WithTimeout(ctx, phpWithin)
	defer cancel()
	cmd := exec.CommandContext(ctx, program)
	cmd.Env = append(os.Environ(), link.StartPHP("parent", ini)...)
	cmd.ExtraFiles, cmd.WaitDelay = []*os.File{w}, time.Second
	out, err := cmd.CombinedOutput()
	_ = w.Close()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return "", fmt.Errorf("%w: %s", err, line(string(out)))
	}

	word := make([]byte, 1024)
	n, err := r.Read(word) // not to the end: what an extension has started may keep the pipe open
	return string(word[:n]), err
}
