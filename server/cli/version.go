package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) version() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Show the version and build details",
		Example: `  pogod version
  pogod version --json`,
		RunE: func(cmd *cobra.Command, _ []string) error { return p.printVersion(cmd.Context(), asJSON) },
	}

	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document, like build in the status")
	return cmd
}

// addVersionFlag makes "pogod --version" the same as "pogod version".
func (p *program) addVersionFlag(root *cobra.Command) {
	asked := root.Flags().Bool("version", false, "show the version and build details")
	otherwise := root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if *asked {
			return p.printVersion(cmd.Context(), false)
		}
		return otherwise(cmd, args)
	}
}

func (p *program) printVersion(ctx context.Context, asJSON bool) error {
	v := versions{api.ReadBuild(p.Version, p.deps.HasPHP), p.phpVersion(ctx)}
	text, err := versionText(v, runtime.GOOS+"/"+runtime.GOARCH, asJSON)
	if err == nil {
		_, err = fmt.Fprintln(p.Stdout, text)
	}
	return err
}

// versions is what "pogod version" prints.
type versions struct {
	api.Build
	PHPVersion string `json:"php_version,omitempty"`
}

// phpVersion asks PHP itself, which may have been updated since the build. It returns "" without an answer.
func (p *program) phpVersion(ctx context.Context) string {
	php, err := p.deps.PHP()
	if err != nil {
		return ""
	}

	out, err := exec.CommandContext(ctx, php.Binary, "-n", "-r", "echo PHP_VERSION;").Output()
	if err != nil {
		return ""
	}
	return string(out)
}

func versionText(b versions, platform string, asJSON bool) (string, error) {
	if asJSON {
		text, err := json.Marshal(b)
		return string(text), err
	}
	php := "without PHP: it serves the queue only"
	if b.PHP {
		php = strings.TrimSpace("with PHP " + b.PHPVersion)
	}
	revision := ""
	if b.Revision != "" {
		revision = ", revision " + b.Revision
	}
	f := b.Formats
	return fmt.Sprintf("pogod %s (%s, %s%s), %s\ndata format %d, log format %d, backup format %d, feature level %d",
		b.Version, b.Go, platform, revision, php, f.Data, f.Log, f.Backup, f.FeatureLevel), nil
}
