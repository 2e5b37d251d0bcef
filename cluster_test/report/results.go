package main

import (
	"encoding/xml"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

type verdict string

const (
	passed  verdict = "passed"
	failed  verdict = "failed"
	skipped verdict = "skipped"
)

// stage is what became of one stage.
type stage struct {
	name      string
	seconds   int
	processor int // seconds, of all cores together
	verdict   verdict
	log       string // its path
	tests     []test
	faults    []string // lines that say what has failed, other than tests
}

// test is a test, or one case of it.
type test struct {
	suite   string // a Go package, or the first part of the name of its file of results
	name    string // as TEST_ONLY takes it
	part    string // the subtest or the data set, with what divides it from name
	seconds float64
	verdict verdict
	crash   string // the line that says why its whole process has ended, or has not begun
}

var crashLine = regexp.MustCompile(`(?m)^(panic: |fatal error: |FAIL\t.* \[(build|setup) failed\]).*`)

// readStages reads the file stages, which has a line "NAME VERDICT SECONDS USER SYSTEM" for each, and their folders.
func readStages(dir string) ([]stage, error) {
	list, err := os.ReadFile(filepath.Join(dir, "stages"))
	if err != nil {
		return nil, err
	}

	var stages []stage
	for line := range strings.Lines(string(list)) {
		var s stage
		var user, system int
		if _, err := fmt.Sscan(line, &s.name, &s.verdict, &s.seconds, &user, &system); err != nil {
			return nil, fmt.Errorf("the stage %q: %w", line, err)
		}
		s.processor = user + system

		if err := s.readFolder(filepath.Join(dir, s.name)); err != nil {
			return nil, err
		}
		if len(s.faults) > 0 || s.hasFailedTest() {
			s.verdict = failed
		}
		stages = append(stages, s)
	}
	return stages, nil
}

func (s *stage) readFolder(dir string) error {
	s.log = filepath.Join(dir, "log")
	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	for _, file := range files {
		if filepath.Ext(file.Name()) != ".xml" {
			continue
		}
		process, _, _ := strings.Cut(file.Name(), ".")
		text, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err != nil {
			return err
		}

		var all junitSuite
		if xml.Unmarshal(text, &all) != nil {
			s.faults = append(s.faults, process+" has ended without its results")
			continue
		}
		s.tests = all.appendTests(s.tests, process)
	}

	if faults, err := os.ReadFile(filepath.Join(dir, "faults")); err == nil {
		for line := range strings.Lines(string(faults)) {
			s.faults = append(s.faults, strings.TrimSpace(line))
		}
	}

	only, err := os.ReadFile(filepath.Join(dir, "only"))
	for name := range strings.FieldsSeq(strings.ReplaceAll(string(only), "|", " ")) {
		if !s.hasRun(name) {
			s.faults = append(s.faults, name+" was asked for, but has not run")
		}
	}
	return err
}

// hasRun takes the name of a test, or that of a class of them. A suite and a slash may stand before it.
func (s *stage) hasRun(asked string) bool {
	suite, name := path.Split(asked)
	return slices.ContainsFunc(s.tests, func(t test) bool {
		isNamed := t.name == name || strings.HasPrefix(t.name, name+"::")
		return isNamed && (suite == "" || suite == t.suite+"/")
	})
}

func (s *stage) hasFailedTest() bool {
	return slices.ContainsFunc(s.tests, func(t test) bool { return t.verdict == failed })
}

// junitSuite is what gotestsum, PHPUnit and Node all write.
type junitSuite struct {
	Name   string       `xml:"name,attr"`
	Suites []junitSuite `xml:"testsuite"`
	Cases  []junitCase  `xml:"testcase"`
}

type junitCase struct {
	Name     string    `xml:"name,attr"`
	PHPClass string    `xml:"class,attr"`
	Seconds  float64   `xml:"time,attr"`
	Failure  *string   `xml:"failure"`
	Error    *struct{} `xml:"error"`
	Skipped  *struct{} `xml:"skipped"`
}

func (s junitSuite) appendTests(tests []test, process string) []test {
	for _, c := range s.Cases {
		tests = append(tests, c.test(process, s.Name))
	}
	for _, inner := range s.Suites {
		tests = inner.appendTests(tests, process)
	}
	return tests
}

func (c junitCase) test(process, suite string) test {
	t := test{suite: process, name: c.Name, seconds: c.Seconds, verdict: c.verdict()}
	switch {
	case c.PHPClass != "":
		class := c.PHPClass[strings.LastIndex(c.PHPClass, `\`)+1:]
		t.name, t.part = cutBefore(class+"::"+c.Name, " with data set ")
	case process == "go":
		t.suite = suite
		t.name, t.part = cutBefore(c.Name, "/")
		if c.Failure != nil {
			t.crash = crashLine.FindString(*c.Failure)
		}
	}
	return t
}

func (c junitCase) verdict() verdict {
	switch {
	case c.Failure != nil || c.Error != nil:
		return failed
	case c.Skipped != nil:
		return skipped
	}
	return passed
}

// cutBefore is strings.Cut, but the separator stays with what follows it.
func cutBefore(s, separator string) (before, rest string) {
	before, _, _ = strings.Cut(s, separator)
	return before, s[len(before):]
}
