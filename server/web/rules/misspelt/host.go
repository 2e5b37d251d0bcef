package misspelt

import "slices"

// Host returns what is wrong with a valid entry of host, or nil.
func Host(text string) *Finding {
	if !slices.Contains([]string{"_", "default_server", "_default_"}, text) {
		return nil
	}
	return &Finding{
		Reason:  "that stands for all hosts only in nginx or Apache: leave host out",
		Literal: "if a host has that name, end it with a dot",
	}
}
