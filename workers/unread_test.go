package workers

import (
	"bytes"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/hosts"
)

func TestAJobThatAKilledScriptHasNotReadSpendsNothing(t *testing.T) {
	t.Parallel()
	for size, want := range map[int]end{
		100:                   {cause: command.Unstarted},
		link.InlineAnswer + 1: {cause: command.Crashed, reason: "PHP ended by SIGKILL"},
	} {
		b := newBench(t)
		s := b.state
		s.change(func() { s.how[os.Getpid()] = hosts.Exit{How: "SIGKILL"} })
		script, err := net.Dial("unix", b.path)
		if err != nil {
			t.Fatal(err)
		}
		for _, request := range []link.Builder{
			link.Request(nil, link.Hello).Int(link.Version).Int(int64(link.RoleWorker)).String("mail"),
			link.Request(nil, link.Next).String("mail"),
		} {
			frame, _ := request.Frame()
			_, _ = script.Write(frame) // or no credit comes
		}
		s.await(t, "a credit", func() bool { return s.free("mail") > 0 })
		d := s.reserve(job("mail", "q", strings.Repeat("#", size)))

		_ = script.SetReadDeadline(time.Now().Add(patience))
		for read, next := []byte{}, []byte{0}; bytes.Count(read, []byte("#")) < size; read = append(read, next...) {
			next = next[:1]
			if size-bytes.Count(read, []byte("#")) > 2000 {
				next = make([]byte, 1000)
			}
			n, err := script.Read(next)
			if err != nil {
				t.Fatal(err)
			}
			next = next[:n]
		}
		script.Close() // before the end of the message
		b.onlyEnd(d.Lease, want.cause, want.reason)
	}
}
