package cli

import (
	"fmt"
	"maps"
	"strings"
	"testing"
)

func TestQueueShowsProgressDataAndResult(t *testing.T) {
	t.Parallel()
	type doc = map[string]any
	const payload = `{"uuid":"1","maxTries":null,"data":{"commandName":"Import","command":"O:6:\"Import\":3:{` +
		`s:4:\"file\";s:7:\"a\n\u001b[2Jb\";s:5:\"queue\";N;s:4:\"rows\";i:7;}"}}`

	// A running job's document also answers the request for its output.
	jobs := []doc{
		{"progress": doc{"done": 29, "total": 100, "message": "a\n\x1b[2Jb"}, "worker": "office", "running": true},
		{"progress": doc{"done": 1234567}, "worker": "remote/pod", "running": true, "unavailable": "none reported"},
		{"progress": doc{"done": 0, "total": 0}, "state": "completed", "result": "{\"file\":\"\u202ea\"}"},
		{"progress": doc{"done": 3, "total": 2.5}, "state": "completed", "result": `{"pogodEncrypted":"eyJpdiI6"}`},
	}

	var shown strings.Builder
	for i, own := range jobs {
		jobs[i] = doc{
			"id": "1-2", "original_id": "1-2", "queue": "imports", "state": "reserved", "pushed_at": noon,
			"priority": 5, "payload": payload, "payload_bytes": len(payload),
		}
		maps.Copy(jobs[i], own)
		fmt.Fprintln(&shown, outputFor(t, jobs[i], false, "queue", "show", "imports", "1-2"))
	}
	page := doc{"queue": "imports", "state": "reserved", "jobs": jobs[:2]}
	shown.WriteString(outputFor(t, page, false, "queue", "peek", "imports", "--state", "reserved"))
	golden(t, "queue-progress.txt", shown.String())
}
