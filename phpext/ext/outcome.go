//go:build php

package ext

// #include "outcome.h"
import "C"

import "pogod/phpext/relay"

// Outcome returns what a page has said about itself. Call it once its answer is complete.
func Outcome() relay.Outcome {
	o := &C.pogo_page_outcome
	return relay.Outcome{
		Route: C.GoStringN(&o.route[0], o.route_len), Error: C.GoStringN(&o.error[0], o.error_len),
		Broken: bool(o.broken), Ignored: bool(o.ignored),
	}
}
