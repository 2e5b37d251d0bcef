package work

import (
	"fmt"
	"math/rand/v2"
	"net"
	"testing"
	"time"
)

// The name lacks socketPrefix, so no other test finds this socket.
func TestASupervisorThatEndsWhileItIsAskedIsLeftOut(t *testing.T) {
	t.Parallel()
	for _, accepts := range []bool{true, false} {
		name := fmt.Sprintf("@ending/%x", rand.Uint64())
		listener, err := net.Listen("unix", name)
		if err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(50*time.Millisecond, func() {
			if accepts {
				conn, _ := listener.Accept()
				defer conn.Close()
			}
			listener.Close()
		})

		if h, isMeant := ask(name, Target{Dir: "/app"}, false); isMeant {
			t.Errorf("%+v", h)
		}
	}
}
