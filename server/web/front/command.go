package front

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"os"
	"runtime"

	"pogod/internal/link"
	"pogod/internal/timerslack"
)

// Command is the hidden command that a node starts as its HTTP server. It passes requests for pages
// to PHP hosts.
func Command(ctx context.Context) error {
	raw, ok := os.LookupEnv(link.HostSpecEnv)
	if !ok {
		return fmt.Errorf("web-host is started by pogod serve, not by hand: %s is not set", link.HostSpecEnv)
	}
	if err := os.Unsetenv(link.HostSpecEnv); err != nil {
		return err
	}
	var spec link.HostSpec
	if err := json.Unmarshal([]byte(raw), &spec); err != nil {
		return fmt.Errorf("%s: %w", link.HostSpecEnv, err)
	}

	f := os.NewFile(3, "web listener")
	ln, err := net.FileListener(f)
	if err != nil {
		return fmt.Errorf("the web listener that the node handed over: %w", err)
	}
	_ = f.Close() // FileListener has its own descriptor

	timerslack.Widen() // else Go's monitor thread takes the processor from PHP every 20 us while requests come

	// The live heap is small, so Go would collect garbage every few hundred requests. This ballast
	// makes that rarer, and costs no memory because it is never touched.
	defer runtime.KeepAlive(make([]byte, 16<<20))
	log := slog.New(slog.NewJSONHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	return Run(ctx, spec, ln, log)
}
