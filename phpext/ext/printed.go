//go:build php

package ext

// #include "printed.h"
import "C"

// Printed notes that the worker script has output, which the extension must flush before it settles a job.
func Printed() { C.pogo_printed_some() }

// Flushed notes that it has none. The extension then does not flush until the next call of Printed.
func Flushed() { C.pogo_printed_none() }
