package harness

import (
	"fmt"
)

// ReloadState is what no reload of these files may change.
type ReloadState struct {
	Failed   int  // jobs of QueueGuarded
	Paused   bool // KeptPaused exists, and is paused
	Declared int  // max_payload_bytes of QueueDeclared; 0: it takes no jobs
}

// Since judges what has changed. Only refused files touch the first two, and only needs the last.
func (is ReloadState) Since(was ReloadState) (found []Violation) {
	if is.Failed != was.Failed || is.Paused != was.Paused {
		found = append(found, Violation{refusedChanged, fmt.Sprintf("%+v became %+v", was, is)})
	}
	if is.Declared != was.Declared {
		found = append(found, Violation{needChanged, fmt.Sprintf("%+v became %+v", was, is)})
	}
	return found
}
