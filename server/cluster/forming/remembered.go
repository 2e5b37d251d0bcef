package forming

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
)

// rememberedFile, in the data directory, has what an empty node must still know after a restart.
const rememberedFile = "candidate.json"

// maxRemembered bounds each of its lists. The oldest entries go.
const maxRemembered = 16

type rememberedDoc struct {
	Rivals  []string        `json:"beside,omitempty"`  // every Answer.Rival that it has heard
	Callers []identity.Peer `json:"callers,omitempty"` // members that [cluster] join does not lead to
}

// remember stores doc, if it differs from what is stored.
func (c *Candidate) remember(doc rememberedDoc) error {
	doc.Rivals, doc.Callers = newest(doc.Rivals), newest(doc.Callers)
	if slices.Equal(doc.Rivals, c.remembered.Rivals) && slices.Equal(doc.Callers, c.remembered.Callers) {
		return nil
	}
	if err := writeDoc(c.Dir.File(rememberedFile), doc); err != nil {
		return err
	}
	c.remembered = doc
	return nil
}

// rememberRivals stores the rivals that members have reported to this node.
func (c *Candidate) rememberRivals(others []Answer) error {
	doc := c.remembered
	for _, a := range others {
		if a.Rival != "" && !slices.Contains(doc.Rivals, a.Rival) {
			doc.Rivals = append(slices.Clip(doc.Rivals), a.Rival)
		}
	}
	return c.remember(doc)
}

func newest[T any](list []T) []T { return list[max(len(list)-maxRemembered, 0):] }

// readDoc leaves doc as it is if there is no file.
func readDoc(path string, doc any) error {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, doc)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("read %s: %w; start the node with an empty data directory", path, err)
	}
	return nil
}

// writeDoc fails with a finalError: a node that cannot keep its word must not go on.
func writeDoc(path string, doc any) error {
	b, _ := json.Marshal(doc) // of strings and numbers
	if err := datadir.WriteFile(path, b); err != nil {
		return finalError{err}
	}
	return nil
}
