package cluster

import (
	"errors"
	"strings"
)

// ReasonOf returns the text of an error. Of an ErrDeclined it returns only the reason.
func ReasonOf(err error) string {
	if !errors.Is(err, ErrDeclined) {
		return err.Error()
	}
	_, reason, _ := strings.Cut(err.Error(), ErrDeclined.Error()+": ") // it may come from another node
	return reason
}
