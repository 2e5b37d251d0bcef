//go:build php

// Package phphost tests the HTTP server together with real PHP hosts. The server runs in the test's process,
// and the test answers PHP's calls in place of a node.
package phphost

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"os"
	"testing"

	"pogod/internal/link"
	"pogod/phpext"
)

// The test binary is a PHP host when it is given what one does, so the hosts have the sanitizer of make test-asan.
func TestMain(m *testing.M) {
	if raw := os.Getenv(link.HostSpecEnv); raw != "" {
		if err := beHost(raw); err != nil {
			fmt.Fprintln(os.Stderr, "host:", err)
			os.Exit(1)
		}
		os.Exit(0)
	}

	// The hosts read no php.ini of this machine.
	_ = os.Setenv("PHPRC", "/nonexistent")
	_ = os.Setenv("PHP_INI_SCAN_DIR", "")
	m.Run()
}

func beHost(raw string) error {
	var spec link.HostSpec
	if err := json.Unmarshal([]byte(raw), &spec); err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	var ln net.Listener
	if spec.Pages != nil {
		var err error
		if ln, err = net.FileListener(os.NewFile(3, "pages")); err != nil {
			return err
		}
	}
	return phpext.RunHost(context.Background(), spec, ln, log)
}
