package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/scaffold"
)

// gitAddress is written by scripts/address.sh.
const gitAddress = "https://git.example/pogod-php   # a placeholder: use the real address"

const (
	addArchive     = `composer config repositories.pogod "$(pogod composer-package)"`
	addGit         = "composer config repositories.pogod vcs " + gitAddress
	requirePackage = "composer require pogod/pogod:@dev"
)

func composerPackageCommand(con *console.Console) *cobra.Command {
	var from string
	cmd := &cobra.Command{
		Use:   "composer-package",
		Short: "Copy pogod's Composer package into an application",
		Long: `composer-package copies this installation's archive of pogod/pogod into the directory
pogod-packages of the application in the working directory. It prints the repository that
Composer needs for that copy.

Commit the directory with composer.json and composer.lock. "composer install" then works on
any machine, also without pogod. After an upgrade of pogod, the same commands upgrade the
package.`,
		Example: "  " + addArchive + "\n  " + requirePackage,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if !cmd.Flags().Changed("from") {
				from = composerArchives()
			}
			return copyPackage(con, from)
		},
	}

	cmd.Flags().StringVar(&from, "from", "", "take the archive from this `directory`, such as dist/composer")
	return cmd
}

func copyPackage(con *console.Console, archives string) error {
	if archives == "" {
		return errors.New(`this pogod has no archive of the package, because it is the node alone or is not installed: ` +
			`run "make install", or use git: ` + addGit)
	}

	file, repository, err := scaffold.CopyArchive(archives, ".")
	if err != nil {
		return err
	}
	fmt.Fprintf(con.Stderr, "Copied the package to %s. Commit that file with composer.lock.\n", terminal.Line(file))
	return con.Printf("%s", repository)
}

// packageSteps returns the commands that install the Composer package.
func packageSteps() []string {
	if composerArchives() == "" {
		return []string{addGit, requirePackage}
	}
	return []string{addArchive, requirePackage}
}

// composerArchives returns the directory in which an installation has the PHP packages, or "".
func composerArchives() string {
	self, err := os.Executable() // PREFIX/lib/pogod/pogod
	if dir := filepath.Join(self, "../../../share/pogod/composer"); err == nil && local.Exists(dir) {
		return dir
	}
	return ""
}
