package work

import (
	"io"
	"log/slog"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/config"
)

func TestARepeatedSignalKillsNothingWhileTheLogIsStalled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, writer := io.Pipe()
		log := newOutlet(writer)
		defer close(log.texts)
		defer reader.Close()
		log.print("unread\n")

		cfg, p := config.NewSupervisor(t.TempDir(), []string{"true"}), &process{}
		s := &supervisor{cfg: Config{Supervisor: cfg}, log: slog.New(slog.NewTextHandler(log, nil))}
		s.commands = []*command{newCommand(cfg.Commands[0], cfg, s.log)}
		s.commands[0].places[0].process = p

		s.drain(syscall.SIGTERM)
		s.drain(syscall.SIGTERM)
		if left := time.Until(p.stop.killAt); left != cfg.StopTimeout {
			t.Errorf("the process has %v", left)
		}

		time.Sleep(echoWithin)
		s.drain(syscall.SIGTERM)
		if left := time.Until(p.stop.killAt); left > 0 {
			t.Errorf("after a later signal, the process has %v", left)
		}
	})
}
