// Report sums up a run of .ci/run: the slowest tests, the seconds of each stage, and all failures. It exits
// with 1 if there are any.
//
//	go run ./cluster_test/report DIRECTORY COMMAND
//
// scripts/stages.sh has filled the directory. COMMAND is how the run is started again, before the name of a stage.
// The directory also gets the file tests, with a line for each test and subtest, so that two runs can be compared.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: report DIRECTORY COMMAND")
		os.Exit(2)
	}
	dir, command := os.Args[1], os.Args[2]

	stages, err := readStages(dir)
	if err == nil {
		fmt.Print(summary(stages, command))
		err = os.WriteFile(filepath.Join(dir, "tests"), []byte(listTests(stages)), 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "report:", err)
		os.Exit(2)
	}

	if slices.ContainsFunc(stages, func(s stage) bool { return s.verdict == failed }) {
		os.Exit(1)
	}
}
