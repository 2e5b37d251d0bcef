package link

import (
	"os"
	"testing"

	"pogod/internal/await"
	"pogod/internal/memory"
)

func (*echo) Refuse(c *Conn, why error) error { return c.Answer(5, []byte(why.Error())) }

func TestOnlyAChangeIsRefusedForMemory(t *testing.T) {
	t.Parallel()
	s := share(t, os.Getgid(), 5)
	c, err := s.dial(t, RolePHP)
	if err != nil {
		t.Fatal(err)
	}
	call := func(op Op, size int) string {
		_, body, _ := c.Call(Request(nil, op).String("q").Bytes(make([]byte, size)).Int(1))
		return string(body)
	}
	other := s.cfg.Budget.For(memory.Change)
	other.Await(1 << 20)

	if got := call(Push, 1<<20); got != memory.ErrBusy.Error() {
		t.Errorf("%.100q", got)
	}
	if got := call(Push, 100); len(got) != 100 {
		t.Errorf("a small push after a refused one: %q", got)
	}

	settle := s.cfg.Budget.For(memory.Settle)
	settle.Await(1 << 20)
	answer := make(chan string, 1)
	go func() { answer <- call(ReleaseAs, 1<<20) }() // ends with the connection, at the latest
	await.Until(t, "the release waits", func() bool { return s.cfg.Budget.Stats().Waiting > 0 })

	if n := s.deadlines.Load(); n != 1 {
		t.Errorf("%d calls have got a deadline, want only the long push", n)
	}
	settle.Free()
	<-answer
	if st := s.cfg.Budget.Stats(); st.Refused != 1 {
		t.Errorf("%+v", st)
	}
}
