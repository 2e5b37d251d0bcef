// This file takes the place of nophp.go in the first release, to make its fixtures. That release
// has suspects only after one of its own PHP hosts has died, and its PHP hosts need a thread-safe
// PHP. With this file the node starts hosts that have no PHP; the node's own code is unchanged.
//
// A host listens on a socket beside the node's, and passes one connection on to the node, which
// takes it for a thread of that host. The host crashes when that connection is closed.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"os"
	"strings"

	"pogod/internal/link"
	"pogod/server/cli"
)

const hasPHP = true

func phpHost(ctx context.Context) error {
	var spec link.HostSpec
	if err := json.Unmarshal([]byte(os.Getenv(link.HostSpecEnv)), &spec); err != nil {
		return err
	}
	ln, err := net.Listen("unix", spec.Socket+"."+strings.ReplaceAll(spec.Name, "/", "."))
	if err != nil {
		return err
	}
	defer ln.Close()

	control, err := link.Dial(ctx, spec.Socket, link.RoleHost, spec.Name)
	if err != nil {
		return err
	}
	if err := control.Send(link.Request(nil, link.Ready).String("none")); err != nil {
		return err
	}

	ended := make(chan error, 2)
	go func() { ended <- relay(ln, spec.Socket) }()
	go func() {
		_, _, err := control.Receive() // all that the node says here is to leave
		ended <- err
	}()
	return <-ended
}

func relay(ln net.Listener, socket string) error {
	thread, err := ln.Accept()
	if err != nil {
		return err
	}
	ln.Close() // the next connection is for the next host

	node, err := net.Dial("unix", socket)
	if err != nil {
		return err
	}
	go io.Copy(thread, node)
	io.Copy(node, thread)
	return errors.New("the host crashes")
}

func commandLine() (cli.CommandLine, error) {
	return cli.CommandLine{}, errors.New("this pogod has no PHP")
}
