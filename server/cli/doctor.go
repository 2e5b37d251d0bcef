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
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/config"
	"pogod/server/doctor"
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

--json prints {"findings":[{"check","level","text","advice","since"}],"problems":0}.`,
		Example: `  pogod doctor
  sudo -u pogod pogod doctor --config /etc/pogod/pogod.toml
  pogod doctor --json | jq '.findings[] | select(.level != "ok")'`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.App == "" {
				o = local.OrMachine(o)
			}
			if service, ok := local.ServiceOf(o.File); ok && isForeign(o) {
				again := "sudo -u " + service.User + " pogod doctor"
				if local.InstanceOfFile(o.File) != "" { // its user may run several
					again += view.AsFlag("config", o.File)
				}
				return diagnosis(p.Console, []api.Finding{{
					Check: "user", Level: api.Warning, Advice: `run "` + again + `"`,
					Text: "nothing was checked: the node of " + o.File + " belongs to another user",
				}}, asJSON)
			}
			return diagnosis(p.Console, p.examine(cmd, local.OrDefault(o)), asJSON)
		},
	}

	local.DataFlags(cmd, &o)
	local.AppFlag(cmd, &o)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document")
	return cmd
}

// isForeign reports whether a node's files are closed to this user, who would find false problems. A node
// with [node] include is foreign even to root: doctor starts PHP with the ini of a file that others can write.
func isForeign(o config.Options) bool {
	c, err := local.LoadPart(o)
	if err == nil {
		_, err = os.ReadDir(c.Node.DataDir)
		if me, _ := user.Current(); me != nil && me.Username == local.OwnerOf(c.Node.DataDir) {
			return false
		}
		if c.Node.Include != "" {
			return true
		}
	}
	return errors.Is(err, fs.ErrPermission)
}

func (p *program) examine(cmd *cobra.Command, o config.Options) []api.Finding {
	opts := doctor.Options{Config: o, Version: p.Version, HasPHP: p.deps.HasPHP}
	opts.Get = func(
		ctx context.Context, of config.Admin, route *api.Route, query string, names ...string,
	) ([]byte, error) {
		node, err := (&remote.Endpoint{}).Node(cmd, of)
		if err != nil {
			return nil, err
		}
		r := remote.NewRequest(route, names...)
		r.Query, r.Timeout = query, remote.ShortTimeout
		return remote.FetchJSON(ctx, node, r)
	}
	if service, ok := local.ServiceOf(o.File); ok {
		opts.RuntimeDir = filepath.Dir(service.Socket)
	}
	if p.deps.HasPHP {
		opts.PHP = p.runPHP
	}

	ctx, stop := console.Interruptible(cmd.Context())
	defer stop()
	return doctor.Examine(ctx, opts)
}

// diagnosis prints the findings, and fails if one is a problem.
func diagnosis(con *console.Console, all []api.Finding, asJSON bool) error {
	problems := 0
	for _, f := range all {
		if f.Level == api.Broken {
			problems++
		}
	}

	if !asJSON {
		printFindings(con, all)
	} else if err := con.PrintJSON(map[string]any{"findings": all, "problems": problems}); err != nil {
		return err
	}

	if problems > 0 {
		return errors.New(view.Counted(problems, "problem") + ": each line above says what to do")
	}
	return nil
}

// printFindings prints a line for each finding, with its advice below.
func printFindings(con *console.Console, all []api.Finding) {
	paint, width := con.Colours(), 0
	for _, f := range all {
		width = max(width, terminal.Width(terminal.Line(f.Check)))
	}
	for _, f := range all {
		colour := map[api.Level]view.Style{
			api.OK: view.Green, api.Warning: view.Yellow, api.Broken: view.Red,
		}[f.Level]
		fmt.Fprintf(con.Stdout, "%s  %s  %s%s\n", paint.In(colour, fmt.Sprintf("%-7s", f.Level)),
			terminal.Pad(terminal.Line(f.Check), width), terminal.Line(f.Text), view.Since(time.Now(), f.Since))
		if f.Advice != "" {
			fmt.Fprintf(con.Stdout, "%*s%s\n", 7+2+width+2, "", paint.In(view.Bold, "-> "+terminal.Line(f.Advice)))
		}
	}
}

// runPHP runs the php command line with the extension, which connects to a node only if the script
// calls it.
func (p *program) runPHP(ctx context.Context, args ...string) (string, error) {
	php, err := p.deps.PHP()
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, php.Binary, append([]string{"-d", "extension=" + php.Extension}, args...)...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}
