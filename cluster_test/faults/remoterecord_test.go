package faults_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// remoteRecord writes down what remote workers do, and has it judged.
type remoteRecord struct {
	t     *testing.T
	begin time.Time

	mu      sync.Mutex // guards the rest
	file    *os.File
	checker *harness.RemoteChecker
	signs   map[string]int
	turns   map[string]int // by the name that turn was given
}

func newRemoteRecord(t *testing.T) *remoteRecord {
	file, err := os.Create(filepath.Join(t.ArtifactDir(), "remote"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })

	r := &remoteRecord{
		t: t, begin: time.Now(), file: file, checker: harness.NewRemoteChecker(),
		signs: map[string]int{signOfferGone: 0, signLongRun: 0, signRanOut: 0}, turns: map[string]int{},
	}
	for _, sign := range remoteSigns {
		r.signs[sign] = 0
	}
	return r
}

func (r *remoteRecord) now() time.Duration { return time.Since(r.begin) }

func (r *remoteRecord) note(e harness.RemoteEvent) {
	r.mu.Lock()
	defer r.mu.Unlock()
	e.At = r.now()
	r.checker.Add(e)
	if _, err := r.file.WriteString(asJSON(e) + "\n"); err != nil {
		harness.Errorf(r.t, "%v", err)
	}
}

func (r *remoteRecord) count(sign string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.signs[sign]++
}

// turn counts from 0 to n-1, again and again. Unlike chance, that brings every choice also into a short run.
func (r *remoteRecord) turn(choice string, n int) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	turn := r.turns[choice]
	r.turns[choice]++
	return turn % n
}

func (r *remoteRecord) violate(kind harness.Kind, format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	found := harness.Violation{Kind: kind, Text: fmt.Sprintf(format, args...)}
	r.checker.Violations = append(r.checker.Violations, found)
}

// unexpected notes an answer that the call cannot have.
func (r *remoteRecord) unexpected(request remoteRequest, a remoteAnswer) {
	if a.status != 0 {
		r.violate(harness.Protocol, "%v was answered %s", request, a)
	}
}

func (r *remoteRecord) signsSoFar() map[string]int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.signs)
}

// violations judges as if the load were over.
func (r *remoteRecord) violations() []harness.Violation {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Concat(r.checker.Violations, r.checker.Missing())
}
