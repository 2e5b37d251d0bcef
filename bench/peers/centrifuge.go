package main

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/centrifugal/centrifuge"
)

// startCentrifuge starts Redis and three nodes, each a process. The caller ends them, after an error too.
func startCentrifuge(ctx context.Context, dir string) (*hub, error) {
	h := &hub{
		name: "centrifuge", socket: filepath.Join(dir, "centrifuge0"),
		subscribe: `{"id":1,"connect":{}}` + "\n" + `{"id":2,"subscribe":{"channel":"c%d"}}`,
	}
	self, err := os.Executable()
	if err != nil {
		return h, err
	}

	var at [4]string // of the nodes, then of Redis
	if err := freeAddresses(&at[0], &at[1], &at[2], &at[3]); err != nil {
		return h, err
	}
	h.url = "ws://" + at[1]

	for i := 3; i >= 0; i-- {
		path := filepath.Join(dir, fmt.Sprint("centrifuge", i))
		command := []string{self, "centrifuge", at[3], at[i], path}
		if host, port, _ := strings.Cut(at[i], ":"); i == 3 {
			command = []string{"redis-server", "--bind", host, "--port", port, "--save", "", "--dir", dir}
		}
		p, err := startProcess(path+".log", command[0], command[1:]...)
		if err != nil {
			return h, err
		}
		h.processes = append([]*process{p}, h.processes...)

		err = until(ctx, path, func() error {
			c, err := net.Dial("tcp", at[i])
			if err != nil {
				return err
			}
			return c.Close()
		})
		if err != nil {
			return h, err
		}
	}
	return h, nil
}

// serveCentrifuge is one node, with WebSockets at listen and publishers at a unix socket.
func serveCentrifuge(redis, listen, socket string) error {
	n, err := centrifuge.New(centrifuge.Config{})
	if err != nil {
		return err
	}
	shard, err := centrifuge.NewRedisShard(n, centrifuge.RedisShardConfig{Address: redis})
	if err != nil {
		return err
	}
	broker, err := centrifuge.NewRedisBroker(n, centrifuge.RedisBrokerConfig{Shards: []*centrifuge.RedisShard{shard}})
	if err != nil {
		return err
	}

	n.SetBroker(broker)
	n.OnConnecting(func(context.Context, centrifuge.ConnectEvent) (centrifuge.ConnectReply, error) {
		return centrifuge.ConnectReply{Credentials: &centrifuge.Credentials{}}, nil
	})
	n.OnConnect(func(c *centrifuge.Client) {
		c.OnSubscribe(func(_ centrifuge.SubscribeEvent, answer centrifuge.SubscribeCallback) {
			answer(centrifuge.SubscribeReply{Options: centrifuge.SubscribeOptions{EnableRecovery: true}}, nil)
		})
	})
	if err := n.Run(); err != nil {
		return err
	}

	ln, err := net.Listen("unix", socket)
	if err != nil {
		return err
	}
	go answerLines(ln, func(channel, data string) error { // ended with the process
		// As much history as pogod keeps by default.
		_, err := n.Publish(channel, []byte(data), centrifuge.WithHistory(1000, 2*time.Minute))
		return err
	})
	noPings := centrifuge.WebsocketConfig{PingPongConfig: centrifuge.PingPongConfig{PingInterval: -1, PongTimeout: -1}}
	return http.ListenAndServe(listen, centrifuge.NewWebsocketHandler(n, noPings))
}

// answerLines serves events.php until ln is closed: it publishes each line "CHANNEL DATA".
func answerLines(ln net.Listener, publish func(channel, data string) error) {
	for c, err := ln.Accept(); err == nil; c, err = ln.Accept() {
		go func() { // ended by the page
			for lines := bufio.NewScanner(c); lines.Scan(); {
				channel, data, _ := strings.Cut(lines.Text(), " ")
				fmt.Fprintln(c, publish(channel, data) == nil)
			}
			_ = c.Close()
		}()
	}
}
