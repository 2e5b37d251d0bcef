//go:build php

package smoke_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"pogod/cluster_test/harness"
)

// Each block of PHP in the README names its file in its first line.
var readmeFile = regexp.MustCompile("(?s)```php\n(<\\?php // (\\S+).*?)```")

func TestThePageAndTheWorkerOfTheReadme(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, block := range readmeFile.FindAllSubmatch(harness.ReadFile(t, "../../README.md"), -1) {
		harness.WriteFile(t, filepath.Join(app, string(block[2])), block[1])
	}
	s := newSite(t, app)
	s.Up()

	if answer := get(t, s.pages); !isAccepted(t, answer) {
		t.Fatal(answer)
	}
	s.Logged(t, "a mail to ada@example.org")
	harness.Eventually(t, "/status counts the job as done", func() bool {
		var status harness.StatusDoc
		if err := json.Unmarshal([]byte(get(t, "http://"+s.Admin+"/status")), &status); err != nil {
			t.Fatal(err)
		}
		return status.Queue("default").Acked == 1
	})
	s.Stop()
}

// isAccepted reads what pogo_queue_push() has returned.
func isAccepted(t *testing.T, answer string) bool {
	t.Helper()
	var push struct{ OK bool }
	if err := json.Unmarshal([]byte(answer), &push); err != nil {
		t.Fatalf("%v: %s", err, answer)
	}
	return push.OK
}
