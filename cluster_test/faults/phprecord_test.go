package faults_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// A test and its PHP workers append lines of JSON to one file, which so has the order in which things happened.

// installWorker gives the application in a folder a script of testdata/app/workers.
func installWorker(t *testing.T, app, name string) {
	t.Helper()
	script, err := filepath.Abs("../testdata/app/workers/" + name)
	if err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, filepath.Join(app, name), fmt.Appendf(nil, "<?php require %q;", script))
}

// openRecord opens it until the test ends.
func openRecord(t *testing.T, path string) *os.File {
	t.Helper()
	record, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { record.Close() })
	return record
}

func readRecord[Event any](t *testing.T, path string) (record []Event) {
	t.Helper()
	for line := range bytes.Lines(harness.ReadFile(t, path)) {
		var e Event
		if err := json.Unmarshal(line, &e); err == nil {
			record = append(record, e)
		} else if bytes.HasSuffix(line, []byte("\n")) { // else it is being written
			t.Fatalf("%q: %v", line, err)
		}
	}
	return record
}
