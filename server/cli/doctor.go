package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/status/doctor"
)

func (p *program) doctor() *cobra.Command {
	var o config.Options
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Find problems on this machine, and say what to do",
		Long: `doctor checks the configuration that "pogod serve" would use, the data directory and its
disk, the ports, PHP and the scripts, and the machine's limits and clock. If a node runs
on the data directory, doctor checks that too. Each line is ok, a warning or a problem,
and says what to do. doctor changes nothing. It exits with 1 if it finds a problem, and
otherwise with 0.

Outside a node's directory it checks this machine's node, if /etc/pogod/pogod.toml
exists. Run it as the user that the node runs as.

--json prints {"findings":[{"check","level","text","advice"}],"problems":0}.`,
		Example: `  pogod doctor
  sudo -u pogod pogod doctor --config /etc/pogod/pogod.toml
  pogod doctor --json | jq '.findings[] | select(.level != "ok")'`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.App == "" {
				o = meant(o)
			}
			if o.File == machineFile && isForeign(o) {
				return p.diagnosis([]doctor.Finding{{
					Check: "user", Level: doctor.Warning, Advice: `run "sudo -u pogod pogod doctor"`,
					Text: "nothing was checked: the node of " + machineFile + " belongs to another user",
				}}, asJSON)
			}
			return p.diagnosis(p.examine(cmd, orDefault(o)), asJSON)
		},
	}

	dataFlags(cmd, &o)
	appFlag(cmd, &o)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document")
	return cmd
}

// isForeign reports whether a node's files are closed to this user, who would find false problems.
func isForeign(o config.Options) bool {
	c, err := loadPart(o)
	if err == nil {
		_, err = os.ReadDir(c.Node.DataDir)
		if me, _ := user.Current(); me != nil && me.Username == ownerOf(c.Node.DataDir) {
			return false
		}
	}
	return errors.Is(err, fs.ErrPermission)
}

func (p *program) examine(cmd *cobra.Command, o config.Options) []doctor.Finding {
	opts := doctor.Options{Config: o, Version: p.Version, HasPHP: p.HasPHP}
	opts.Get = func(ctx context.Context, of config.Admin, route *api.Route, query string, names ...string) ([]byte, error) {
		node, err := (&endpoint{}).node(cmd, of)
		if err != nil {
			return nil, err
		}
		r := NewRequest(route, names...)
		r.Query, r.Timeout = query, askTimeout
		return ask(ctx, node, r)
	}
	if o.File == machineFile {
		opts.RuntimeDir = filepath.Dir(machineSocket)
	}
	if p.HasPHP {
		opts.PHP = p.runPHP
	}

	ctx, stop := interruptible(cmd.Context())
	defer stop()
	return doctor.Examine(ctx, opts)
}

// diagnosis prints the findings, and fails if one is a problem.
func (p *program) diagnosis(all []doctor.Finding, asJSON bool) error {
	problems := 0
	for _, f := range all {
		if f.Level == doctor.Problem {
			problems++
		}
	}

	if !asJSON {
		p.findings(all)
	} else if err := p.print(map[string]any{"findings": all, "problems": problems}); err != nil {
		return err
	}

	if problems > 0 {
		return errors.New(counted(problems, "problem") + ": each line above says what to do")
	}
	return nil
}

// findings prints a line for each finding, with its advice below.
func (p *program) findings(all []doctor.Finding) {
	paint, width := p.colours(), 0
	for _, f := range all {
		width = max(width, terminal.Width(clean(f.Check)))
	}
	for _, f := range all {
		colour := map[doctor.Level]style{doctor.OK: green, doctor.Warning: yellow, doctor.Problem: red}[f.Level]
		fmt.Fprintf(p.Stdout, "%s  %s  %s\n", paint.the(colour, fmt.Sprintf("%-7s", f.Level)),
			terminal.Pad(clean(f.Check), width), clean(f.Text))
		if f.Advice != "" {
			fmt.Fprintf(p.Stdout, "%*s%s\n", 7+2+width+2, "", paint.the(bold, "-> "+clean(f.Advice)))
		}
	}
}

// runPHP runs the php command line with the extension, which connects to a node only if the script
// calls it.
func (p *program) runPHP(ctx context.Context, args ...string) (string, error) {
	php, err := p.PHP()
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, php.Binary, append([]string{"-d", "extension=" + php.Extension}, args...)...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}
