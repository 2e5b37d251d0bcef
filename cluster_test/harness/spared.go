package harness

import "fmt"

// FailedOnSpared lists the pushes that were not accepted, and the deliveries whose first settling call was not, on
// nodes that were neither killed nor stopped at that time. It needs a load with LoadSpec.Plain.
func (h *History) FailedOnSpared() (failed []string) {
	check := func(call string, node, code int, during span) {
		if code != 1 && !h.under(node, during, FaultWipe, FaultLeave) {
			failed = append(failed, fmt.Sprintf("%s on node %d: code %d", call, node, code))
		}
	}

	for _, p := range h.Pushes {
		if code, planned := Refusal[p.Plan]; !planned || code != p.Code {
			check(fmt.Sprint("push ", p.N), p.Node, p.Code, span{p.At, p.EndAt})
		}
	}
	for _, j := range h.jobs {
		for _, a := range j.deliveries {
			if len(a.calls) > 0 {
				first := a.calls[0]
				check(first.Verb+" of job "+j.id, a.Node, first.code, span{a.At, first.endAt})
			}
		}
	}
	return failed
}
