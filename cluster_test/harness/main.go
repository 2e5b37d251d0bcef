package harness

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Main is the TestMain of a package of tests. It runs them, or the load or worker as which this process was started.
func Main(m *testing.M) {
	if spec := os.Getenv(loadEnv); spec != "" {
		if err := runLoad(spec); err != nil {
			fmt.Fprintln(os.Stderr, "the load:", err)
			os.Exit(1)
		}
		return
	}
	if dir := os.Getenv(SupervisedEnv); dir != "" {
		fmt.Fprintln(os.Stderr, "the supervised worker:", runSupervised(dir))
		os.Exit(1)
	}
	if err := awaitTurn(); err != nil {
		fmt.Fprintln(os.Stderr, "wait for the other packages of tests:", err)
		os.Exit(1)
	}

	code := m.Run()
	if builds.dir != "" {
		_ = os.RemoveAll(builds.dir) // a left-over in the temporary directory harms nobody
	}
	os.Exit(code)
}

// awaitTurn makes the packages of one "go test" run one after the other. Otherwise -parallel would not bound the load,
// and a test that is not parallel would not be alone. The lock is on the directory in which that command has built
// them, and ends with this process.
func awaitTurn() error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	work := filepath.Dir(filepath.Dir(self))
	if !strings.HasPrefix(filepath.Base(work), "go-build") { // started by hand
		return nil
	}

	fd, err := syscall.Open(work, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	return syscall.Flock(fd, syscall.LOCK_EX)
}
