package definitions

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"pogod/internal/datadir"
	"pogod/queue"
	"pogod/server/config"
)

// Files in the data directory. Each has a hash, a line feed, and encoded definitions.
const (
	proposedFile = "queues.read" // Submitter.last
	baseFile     = "queues.base" // of Submitter.unsure
	sentFile     = "queues.sent" // likewise; written after baseFile, and removed before it
)

// Load reads from the data directory what the node has proposed before its start.
func (s *Submitter) Load() {
	s.first = s.cfg.Editor.File(s.cfg.Current())
	last, hash, err := s.loadDefinitions(proposedFile)
	if err != nil {
		s.cfg.Log.Warn("could not read this node's saved queue settings: "+
			"it only adds the queues that the cluster does not have", "error", err)
	}
	if last != nil {
		guessSources(last, Of(s.cfg.Current()))
		s.last, s.stored = last, hash
	}

	// If these cannot be read, the node reports the definitions that differ.
	base, _, _ := s.loadDefinitions(baseFile)
	sent, _, _ := s.loadDefinitions(sentFile)
	if base != nil && sent != nil && !s.cfg.Editor.Alone {
		s.unsure = &change{base: *base, sent: *sent}
	}
}

// guessSources marks the queues of an earlier version of file that was stored without sources. In doubt a queue was
// only needed, because then nothing is removed.
func guessSources(earlier *queue.Definitions, file queue.Definitions) {
	for name, q := range earlier.Queues {
		if q.Source != queue.Unmarked {
			continue
		}
		bare := earlier.Default
		if config.IsOwnQueue(name) {
			bare.MaxPayloadBytes = q.MaxPayloadBytes // pogod raises it for its own queues
		}
		if name == config.NoticeQueue {
			bare.MaxCompleted = q.MaxCompleted // and this for the queue of notices
		}

		q.Source = queue.FromTable
		if q.Same(bare) && file.Queues[name].Source != queue.FromTable {
			q.Source = queue.FromNeed
		}
		earlier.Queues[name] = q
	}
}

// saveProposed records that the changes of a file are proposed.
func (s *Submitter) saveProposed(file queue.Definitions) {
	s.last, s.early = &file, nil
	known := file.Within(s.state.Features()) // the previous version may have to read it
	if _, hash := known.Encode(); hash != s.stored {
		s.stored = hash
		s.warnIf(s.saveDefinitions(proposedFile, known), "could not save this node's queue settings "+
			"in the data directory: it may propose them again at its next start")
	}
}

// saveUnsure records a change whose outcome is unknown.
func (s *Submitter) saveUnsure(c *change) {
	s.unsure = c
	s.warnIf(errors.Join(s.saveDefinitions(baseFile, c.base), s.saveDefinitions(sentFile, c.sent)),
		"could not save an unconfirmed change of the queues in the data directory: a restart may lose it")
}

// forgetUnsure records that nothing more is to be done about that change.
func (s *Submitter) forgetUnsure() {
	s.unsure = nil
	s.warnIf(errors.Join(os.RemoveAll(s.cfg.Dir.File(sentFile)), os.RemoveAll(s.cfg.Dir.File(baseFile))),
		"could not remove a settled change of the queues from the data directory")
}

// loadDefinitions returns what a file holds, with its hash; nil if there is no such file.
func (s *Submitter) loadDefinitions(name string) (*queue.Definitions, string, error) {
	b, err := os.ReadFile(s.cfg.Dir.File(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, "", nil
	}
	if err != nil {
		return nil, "", err
	}
	hash, encoded, _ := bytes.Cut(b, []byte("\n"))
	if err := queue.CheckDefinitions(encoded, string(hash)); err != nil {
		return nil, "", fmt.Errorf("%s: %w", s.cfg.Dir.File(name), err)
	}
	d, err := queue.DecodeDefinitions(encoded)
	return &d, string(hash), err
}

func (s *Submitter) saveDefinitions(name string, d queue.Definitions) error {
	encoded, hash := d.Encode()
	return datadir.WriteFile(s.cfg.Dir.File(name), append([]byte(hash+"\n"), encoded...))
}

func (s *Submitter) warnIf(err error, msg string) {
	if err != nil {
		s.cfg.Log.Warn(msg, "error", err)
	}
}
