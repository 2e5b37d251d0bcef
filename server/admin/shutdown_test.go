package admin

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"testing"

	"pogod/server/api"
)

func TestShutdownWaitsForRequest(t *testing.T) {
	t.Parallel()
	entered, release := make(chan struct{}), make(chan struct{})
	s := serve(t, &fake{status: func(ctx context.Context, o api.StatusOptions) (*api.Status, error) {
		close(entered)
		<-release
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return some(ctx, o)
	}})
	answer := make(chan string, 1)
	go func() { // ends with the answer
		r, err := http.Get("http://" + s.Addr().String() + "/status")
		if err != nil {
			answer <- err.Error()
			return
		}
		defer r.Body.Close()
		answer <- r.Status
	}()
	<-entered
	ended := make(chan error, 1)
	go func() { ended <- s.Shutdown(context.Background()) }()
	<-s.ln.open.Done()
	select {
	case err := <-ended:
		t.Fatal("shut down under a running request:", err)
	default:
	}
	close(release)
	if a := <-answer; a != "200 OK" {
		t.Error(a)
	}
	if err := <-ended; err != nil {
		t.Error(err)
	}
	http.DefaultClient.CloseIdleConnections()
}

func TestShutdownCutsOff(t *testing.T) {
	t.Parallel()
	entered, why := make(chan struct{}), make(chan error, 1)
	s := serve(t, &fake{status: func(ctx context.Context, o api.StatusOptions) (*api.Status, error) {
		close(entered)
		<-ctx.Done()
		why <- ctx.Err()
		return nil, ctx.Err()
	}})
	c, err := net.Dial(s.Addr().Network(), s.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	idle, err := net.Dial("tcp", s.Addr().String()) // says nothing
	if err != nil {
		t.Fatal(err)
	}
	defer idle.Close()
	fmt.Fprint(c, get("/status"))
	<-entered
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Shutdown(ctx); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	if err := <-why; !errors.Is(err, context.Canceled) { // rather than its own time-out
		t.Error(err)
	}
	if err := s.Shutdown(context.Background()); err != nil {
		t.Error(err)
	}
}

func TestShutdownBeforeServe(t *testing.T) {
	t.Parallel()
	s := onPort(t, &fake{}, nil)
	if err := s.Shutdown(t.Context()); err != nil {
		t.Error(err)
	}
	if err := s.Serve(); err != nil {
		t.Error(err)
	}
	if _, err := net.Dial("tcp", s.Addr().String()); err == nil {
		t.Error("still listening")
	}
}

func TestShutdownBesideServe(t *testing.T) {
	t.Parallel()
	for range 200 {
		s := onPort(t, &fake{}, nil)
		served := make(chan error, 1)
		go func() { served <- s.Serve() }()
		if err := s.Shutdown(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := <-served; err != nil {
			t.Fatal(err)
		}
	}
}
