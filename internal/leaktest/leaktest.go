// Package leaktest checks that tests which run a server of fasthttp leave no goroutine behind.
package leaktest

import (
	"time"

	"go.uber.org/goleak"
)

// patience is longer than the sleep of fasthttp's sweeper, which sees only afterwards that its server has stopped.
const patience = 5 * time.Second

// Main is goleak.VerifyTestMain for such tests.
func Main(m goleak.TestingM, options ...goleak.Option) {
	// fasthttp keeps one ticking clock for the whole process, for the Date header.
	options = append(options, goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.updateServerDate.func1"))
	goleak.VerifyTestMain(patient{m, options}, options...)
}

// patient runs the tests, and then gives their goroutines time to end.
type patient struct {
	tests   goleak.TestingM
	options []goleak.Option
}

func (p patient) Run() int {
	code := p.tests.Run()
	for begin := time.Now(); time.Since(begin) < patience; {
		if goleak.Find(p.options...) == nil { // it waits a little by itself
			break
		}
	}
	return code
}
