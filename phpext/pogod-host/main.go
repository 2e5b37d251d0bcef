//go:build php

// pogod-host is a PHP host: the program next to pogod that contains PHP. A node starts it, either
// as the parent that its hosts are forked from or as a host without a parent (phpext/ext/parent.c).
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"runtime"

	"pogod/internal/link"
	"pogod/phpext"
	"pogod/phpext/ext"
)

func main() {
	if err := run(); err != nil && !errors.Is(err, phpext.ErrNodeGone) {
		fmt.Fprintln(os.Stderr, "pogod-host:", err)
		os.Exit(1)
	}
	os.Exit(0) // exiting is faster than shutting PHP down
}

func run() error {
	runtime.GOMAXPROCS(1) // it runs one script at a time
	spec, listener, err := given()
	if err != nil {
		return err
	}
	log := slog.New(slog.NewJSONHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	return phpext.RunHost(context.Background(), spec, listener, log)
}

// given returns this host's specification and listener, from the parent that it was forked from or
// from its environment.
func given() (spec link.HostSpec, listener net.Listener, err error) {
	raw, file, forked := ext.Given()
	if !forked {
		text, ok := os.LookupEnv(link.HostSpecEnv)
		if !ok {
			return spec, nil, errors.New("a PHP host is started by pogod serve, not by hand")
		}
		raw = []byte(text)
	}

	if err := json.Unmarshal(raw, &spec); err != nil {
		return spec, nil, fmt.Errorf("its specification: %w", err)
	}

	if spec.Pages == nil {
		return spec, nil, nil
	}
	if !forked {
		file = os.NewFile(3, "listener")
	}
	if listener, err = net.FileListener(file); err != nil {
		return spec, nil, fmt.Errorf("the listener of its pages: %w", err)
	}
	return spec, listener, file.Close() // FileListener has its own
}
