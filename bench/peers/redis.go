package main

import (
	"context"
	"os"
	"path/filepath"
)

// redisGroup is the consumer group of each stream that has one.
const redisGroup = "g"

// redisSide is one server of Redis that syncs before it answers.
type redisSide struct {
	home    string
	started []*process
}

func (c *redisSide) socket() string { return filepath.Join(c.home, "s") }

func (c *redisSide) start(ctx context.Context) error {
	if err := os.MkdirAll(c.home, 0o700); err != nil {
		return err
	}
	p, err := startProcess(filepath.Join(c.home, "log"), "redis-server", "--port", "0", "--unixsocket", c.socket(),
		"--dir", c.home, "--appendonly", "yes", "--appendfsync", "always")
	if err != nil {
		return err
	}

	c.started = append(c.started, p)
	return until(ctx, "Redis", func() error { return c.call("PING") })
}

func (c *redisSide) prepare(_ context.Context, w *work) (nodes []node, err error) {
	if w.kind.consumes() {
		err = c.call("XGROUP", "CREATE", w.id, redisGroup, "$", "MKSTREAM")
	}
	return []node{{c.socket(), c.started[0].pid()}}, err
}

func (c *redisSide) entries(context.Context) uint64 { return 0 }

func (c *redisSide) stop() {
	_ = c.call("SHUTDOWN", "NOSAVE") // has no answer; a last snapshot would keep the disk busy
	endAll(c.started)
}

// call runs a command on a connection of its own.
func (c *redisSide) call(words ...string) error {
	r, err := dialRedis(c.socket())
	if err != nil {
		return err
	}
	defer func() { _ = r.conn.Close() }()

	r.command(words)
	_, err = r.answer()
	return err
}
