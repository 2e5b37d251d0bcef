package controls

import (
	"errors"
	"fmt"
	"strings"
)

// hunk replaces whole lines of a file.
type hunk struct{ path, old, new string }

// parse returns the hunks of a unified diff. What stands before its first file is a description.
func parse(text string) (hunks []hunk, err error) {
	var path string
	var h *hunk // the one being read
	for line := range strings.Lines(text) {
		switch {
		case strings.HasPrefix(line, "--- a/"):
			h = nil
		case strings.HasPrefix(line, "+++ b/"):
			path = strings.TrimSpace(strings.TrimPrefix(line, "+++ b/"))
		case path == "":
		case strings.HasPrefix(line, "@@"):
			hunks = append(hunks, hunk{path: path})
			h = &hunks[len(hunks)-1]
		case h != nil && line[0] == '-':
			h.old += line[1:]
		case h != nil && line[0] == '+':
			h.new += line[1:]
		case h != nil && line[0] == ' ':
			h.old += line[1:]
			h.new += line[1:]
		default:
			return nil, fmt.Errorf("%q is no line of a hunk", line)
		}
	}

	if len(hunks) == 0 {
		return nil, errors.New("it has no hunk")
	}
	return hunks, nil
}

// apply returns the changed source. It does not guess: a bug in another place than the intended one proves nothing.
func (h hunk) apply(source string) (string, error) {
	source, old := "\n"+source, "\n"+h.old
	at := strings.Index(source, old)
	switch {
	case at < 0:
		return "", fmt.Errorf("%s does not have these lines:%s", h.path, old)
	case at != strings.LastIndex(source, old):
		return "", fmt.Errorf("%s has these lines more than once:%s", h.path, old)
	}
	return source[1:at+1] + h.new + source[at+len(old):], nil
}
