package cluster

import "testing"

// A connection's reader may still hold frames when Close has begun. The leader's own Close would
// wait forever for a batch that was submitted and that nobody waits for.
func TestARequestIsRefusedOnceCloseHasBegun(t *testing.T) {
	t.Parallel()
	a := found(t)
	a.Close()
	for name, f := range map[string]frame{
		"a batch":   {op: opSubmit, id: 1, body: appendSubmit(nil, submit{batch: []byte("late")})},
		"a session": {op: opOpenSession, id: 2, body: appendUint(nil, 1)},
	} {
		if err := a.connector.handle(idle(a), f); err == nil {
			t.Error(name, "is not refused")
		}
	}
	a.wg.Wait()
	if len(a.leader.called) > 0 {
		t.Error("the leader was called:", <-a.leader.called)
	}
}
