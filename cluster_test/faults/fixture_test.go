package faults_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// fixturesDir has a directory for each released commit. NAME.tar.gz in it holds files that the
// release wrote, and NAME.json an account of them.
const fixturesDir = "../testdata/released"

const (
	dataFile    = "state.db"
	backupName  = "pogod.backup"
	lastPayload = "the last push before the kill"
)

// account is what a released node said of its state, and what it takes to open that state.
type account struct {
	At     time.Time `json:"at"`     // when the node said it
	Config string    `json:"config"` // the queues, workers and schedules of its pogod.toml
	Lists  listings  `json:"lists"`

	// What the node had been given, and does not list in every release.
	Unlisted     map[string]fields `json:"unlisted,omitempty"`      // by job id, as later releases list it
	LastAttempts map[string]int    `json:"last_attempts,omitempty"` // by job id: a release then fails the job
	Keys         []takenKey        `json:"keys,omitempty"`

	// From limitsLevel on.
	Turns       map[string][]string `json:"turns,omitempty"`       // by queue: its ready jobs, in their turns
	Later       []string            `json:"later,omitempty"`       // the queues that deliver only after storyDelay
	Store       map[string]fields   `json:"store,omitempty"`       // the answers about locks and values, by path
	Fence       float64             `json:"fence,omitempty"`       // the highest that a lock has had
	Certificate string              `json:"certificate,omitempty"` // the SHA-256 of the one in the vault

	// From stepsLevel on.
	Details    map[string]fields `json:"details,omitempty"`    // the steps and trails of jobs, by path
	Addressees []addressee       `json:"addressees,omitempty"` // jobs that wait for a signal, or have failed
	Outboxes   []fields          `json:"outboxes,omitempty"`   // with the keys of their receipts
	Rows       []pushedRow       `json:"rows,omitempty"`
	Missed     []string          `json:"missed,omitempty"`     // slots; the first has got its job since
	Comparison fields            `json:"comparison,omitempty"` // the last one that the third member knows of

	// From remoteLevel on.
	Remote *remoteWork       `json:"remote,omitempty"`
	Tasks  map[string]fields `json:"tasks,omitempty"`  // the scheduled tasks with their runs, by name
	Backup fields            `json:"backup,omitempty"` // the last one

	// From childrenLevel on.
	Family  *keptFamily         `json:"family,omitempty"`
	Held    map[string]remoteID `json:"held,omitempty"`    // by queue: a delivery that the remote worker will use again
	Answers map[string]fields   `json:"answers,omitempty"` // about handles and children, by path
	Calls   []answeredCall      `json:"calls,omitempty"`
}

// takenKey is a push with a unique or idempotency key, which must not make another job.
type takenKey struct {
	Queue string `json:"queue"`
	Push  string `json:"push"` // the body of the request
	Job   string `json:"job"`
}

// fields is a queue, a job, a schedule or a run, as the admin endpoint lists it.
type fields map[string]any

func (f fields) text(name string) string {
	s, _ := f[name].(string)
	return s
}

func (f fields) number(name string) float64 {
	n, _ := f[name].(float64)
	return n
}

// listings are the lists of the admin endpoint, by their path below /api/v1/.
type listings map[string][]fields

func queuePath(queue string) string       { return "queues/" + url.PathEscape(queue) }
func jobsPath(queue, state string) string { return queuePath(queue) + "/jobs?state=" + state }
func failedPath(queue string) string      { return queuePath(queue) + "/failed" }
func groupsPath(queue string) string      { return queuePath(queue) + "/groups" }
func scheduleRunsPath(name string) string { return "schedules/" + name + "/history" }

// leaveOutWaiting is for queues whose jobs a check has taken to their ends.
func (l listings) leaveOutWaiting(queues ...string) {
	for _, name := range queues {
		delete(l, jobsPath(name, "ready"))
		delete(l, jobsPath(name, "delayed"))
	}
}

// askAPI makes a request below /api/v1/ that must succeed.
func askAPI(n *harness.Node, method, path, body string) (doc fields) {
	n.T.Helper()
	status, answer := n.Ask(method, "/api/v1/"+path, body)
	if err := json.Unmarshal([]byte(answer), &doc); err != nil || status/100 != 2 {
		n.T.Fatalf("%s %s was answered %d %s: %v", method, path, status, answer, err)
	}
	return doc
}

// listed returns the list at a path, which must fit on one page.
func listed(n *harness.Node, path string) []fields {
	n.T.Helper()
	doc := askAPI(n, "GET", path, "")
	for _, name := range []string{"queues", "jobs", "failed", "groups", "schedules", "runs"} {
		if list, ok := doc[name].([]any); ok && doc["next_cursor"] == nil {
			items := []fields{}
			for _, item := range list {
				items = append(items, item.(map[string]any))
			}
			return items
		}
	}
	n.T.Fatalf("%s is not a whole list: %v", path, doc)
	return nil
}

// serveWith starts the node with a configuration that owes nothing to the other tests, so that
// a fixture stays valid when those change. It does not wait for the node.
func serveWith(n *harness.Node, config string) {
	n.T.Helper()
	configureWith(n, config)
	log, err := os.OpenFile(n.LogPath(), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		n.T.Fatal(err)
	}
	defer log.Close()

	cmd := n.Command("serve")
	cmd.Stdout, cmd.Stderr = log, log
	if err := n.Within(cmd.Start); err != nil {
		n.T.Fatal(err)
	}
	n.Adopt(cmd)
}

func configureWith(n *harness.Node, config string) {
	n.T.Helper()
	if n.Admin == "" {
		n.Admin = "127.0.0.1:0" // it is asked over its socket
	}
	own := fmt.Sprintf("[node]\ndata_dir = %q\nsocket = %q\n%s\n[admin]\nlisten = %q\n",
		n.Dir, n.Socket(), n.Settings, n.Admin)
	if n.Space != nil {
		own += fmt.Sprintf("[cluster]\nlisten = %q\n", n.Addr)
	}
	own += "[web]\nlisten = \"127.0.0.1:0\"\n" // last, so that config may begin with more of its keys
	harness.WriteFile(n.T, n.Config(), []byte(own+config))
}

// fixtureFiles are the files below a directory, by their relative paths.
type fixtureFiles map[string]fixtureFile

// fixtureFile is kept without the zeros at its end: a segment of the log has little else.
type fixtureFile struct {
	data []byte
	size int64
}

// sizeRecord names the record of a file's header in an archive that has its full size.
const sizeRecord = "POGOD.size"

// readFiles reads the files of a directory in which nothing changes meanwhile.
func readFiles(t *testing.T, dir string) fixtureFiles {
	t.Helper()
	files := fixtureFiles{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			data := harness.ReadFile(t, filepath.Join(dir, name))
			files[name] = fixtureFile{bytes.Clone(bytes.TrimRight(data, "\x00")), int64(len(data))}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// write puts the files into a directory.
func (files fixtureFiles) write(t *testing.T, dir string) {
	t.Helper()
	for name, f := range files {
		path := filepath.Join(dir, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, f.data, 0o600),
			os.Truncate(path, f.size))
		if err != nil {
			t.Fatal(err)
		}
	}
}

// holding returns the names of the files that contain a text.
func (files fixtureFiles) holding(text string) (names []string) {
	for name, f := range files {
		if bytes.Contains(f.data, []byte(text)) {
			names = append(names, name)
		}
	}
	return names
}

// requireBehind fails unless the last job is in the log of a data directory, and not in its data file.
func (files fixtureFiles) requireBehind(t *testing.T) {
	t.Helper()
	if in := files.holding(lastPayload); len(in) != 1 || filepath.Dir(in[0]) != "log" {
		t.Fatalf("the last job must be in the log alone, but is in %q", in)
	}
}

// pack writes the files to an archive.
func (files fixtureFiles) pack(t *testing.T, archive string) {
	t.Helper()
	var packed bytes.Buffer
	zipped, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		t.Fatal(err)
	}

	w := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f := files[name]
		headerErr := w.WriteHeader(&tar.Header{
			Name: name, Mode: 0o600, Size: int64(len(f.data)),
			PAXRecords: map[string]string{sizeRecord: strconv.FormatInt(f.size, 10)},
		})
		_, writeErr := w.Write(f.data)
		err = errors.Join(err, headerErr, writeErr)
	}
	if err := errors.Join(err, w.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, archive, packed.Bytes())
}

// unpack reads what pack wrote.
func unpack(t *testing.T, archive string) fixtureFiles {
	t.Helper()
	zipped, err := gzip.NewReader(bytes.NewReader(harness.ReadFile(t, archive)))
	if err != nil {
		t.Fatal(err)
	}

	files := fixtureFiles{}
	for r := tar.NewReader(zipped); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		data, readErr := io.ReadAll(r)
		size, sizeErr := strconv.ParseInt(header.PAXRecords[sizeRecord], 10, 64)
		if err := errors.Join(readErr, sizeErr); err != nil {
			t.Fatalf("%s in %s: %v", header.Name, archive, err)
		}
		files[header.Name] = fixtureFile{data, size}
	}
}
