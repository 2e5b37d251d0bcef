//go:build php

package node_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// These tests have PHP behind the process that speaks HTTP, under load. POGOD_WEB_SECONDS=60 is
// their full length.

func inBothModes(t *testing.T, webKeys string, test func(*testing.T, *site)) {
	t.Helper()
	for _, worker := range []bool{false, true} {
		t.Run(fmt.Sprint("worker=", worker), func(t *testing.T) {
			s := modeSite(t, worker, webKeys+"\ntrusted_proxies = [\"127.0.0.1\"]", "", `mode = "production"`)
			harness.Eventually(t, "all have started", func() bool { return s.document(t).settled() })
			test(t, s)
		})
	}
}

// regular is a client that keeps its connection, and counts how often it had to make one.
type regular struct {
	client http.Client
	web    string
	dials  atomic.Int64

	// Go's client gives a good connection up when its own writer has to wait 50 ms for a processor.
	givenUp atomic.Bool
}

func (s *site) regular(t *testing.T, http2 bool) *regular {
	t.Helper()
	r := &regular{web: s.web}
	transport := &http.Transport{Protocols: new(http.Protocols), MaxConnsPerHost: 1}
	transport.Protocols.SetHTTP1(!http2)
	transport.Protocols.SetUnencryptedHTTP2(http2)
	transport.DialContext = func(ctx context.Context, network, addr string) (net.Conn, error) {
		if !r.givenUp.Swap(false) {
			r.dials.Add(1)
		}
		return new(net.Dialer).DialContext(ctx, network, addr)
	}
	r.client = http.Client{Transport: transport, Timeout: harness.ReadyWithin}
	t.Cleanup(transport.CloseIdleConnections)
	return r
}

// post asks by a method that no client tries again.
func (r *regular) post(path string) (status int, body string, err error) {
	var kept atomic.Bool
	trace := &httptrace.ClientTrace{PutIdleConn: func(error) { kept.Store(true) }}
	ctx := httptrace.WithClientTrace(context.Background(), trace)
	req, _ := http.NewRequestWithContext(ctx, http.MethodPost, r.web+path, nil) // the URL is good
	res, err := r.client.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer res.Body.Close()

	all, err := io.ReadAll(res.Body)
	r.givenUp.Store(err == nil && res.ProtoMajor == 1 && !res.Close && !kept.Load())
	return res.StatusCode, string(all), err
}

// underLoad runs f while clients, half of them by HTTP/2, ask for a page again and again. Each must
// get all its answers over one connection. It returns how many these were.
func (s *site) underLoad(t *testing.T, clients int, path string, f func()) int64 {
	t.Helper()
	var answers atomic.Int64
	var all sync.WaitGroup
	ctx, stop := context.WithCancel(t.Context())
	defer all.Wait()
	defer stop()

	for i := range clients {
		r := s.regular(t, i%2 == 1)
		all.Go(func() {
			for ctx.Err() == nil {
				status, body, err := r.post(path)
				if err != nil || status != http.StatusOK || body != "page "+path || r.dials.Load() != 1 {
					t.Errorf("client %d, connection %d: %d %q %v", i, r.dials.Load(), status, body, err)
					return
				}
				answers.Add(1)
			}
		})
	}

	f()
	stop()
	all.Wait()
	if answers.Load() == 0 {
		t.Error("there was no load")
	}
	return answers.Load()
}

func TestE2EPagesCrashUnderLoad(t *testing.T) {
	t.Parallel()
	inBothModes(t, "processes = 4", func(t *testing.T, s *site) {
		one, two := s.regular(t, false), s.regular(t, true)
		answers := s.underLoad(t, 8, "/quick", func() {
			for _, r := range slices.Repeat([]*regular{one, two}, 25) {
				if status, body, err := r.post("/segv"); status != http.StatusBadGateway || err != nil {
					t.Fatalf("before its answer: %d %q %v", status, body, err)
				}
				if status, body, err := r.post("/segv?begun"); status != http.StatusOK ||
					body != "begun" || err == nil {
					t.Fatalf("in its answer: %d %q %v", status, body, err)
				}
			}
		})

		if one.dials.Load() != 25 || two.dials.Load() != 1 { // HTTP/1.1 has no other way to cut an answer off
			t.Errorf("%d connections of HTTP/1.1, %d of HTTP/2", one.dials.Load(), two.dials.Load())
		}
		harness.Eventually(t, "100 crashes are counted", func() bool {
			h := s.document(t).host(t, "pages")
			return h.Restarts == 100 && h.LastExit == "SIGSEGV" && h.Ready == 4
		})
		t.Logf("100 crashes beside %d answers", answers)
	})
}

func TestE2EReloadsUnderLoad(t *testing.T) {
	t.Parallel()
	reloads := (harness.EnvInt(t, "POGOD_WEB_SECONDS", 2) + 1) / 2
	inBothModes(t, "processes = 4", func(t *testing.T, s *site) {
		answers := s.underLoad(t, 8, "/afterwards", func() {
			beat := time.Tick(2 * time.Second)
			for range reloads {
				if err := s.reload(t); err != nil {
					t.Fatal(err)
				}
				<-beat
			}
		})

		harness.Eventually(t, "each page has done what comes after its answer, once", func() bool {
			done, err := os.Stat(filepath.Join(s.record, "afterwards"))
			return err == nil && done.Size() == answers
		})
		t.Logf("%d reloads beside %d answers", reloads, answers)
	})
}

// trickle sends the head of a request, and then moves 1 KB a second until the test ends.
func (s *site) trickle(t *testing.T, head string, move func(net.Conn, []byte) (int, error)) {
	t.Helper()
	c, err := net.Dial("tcp", strings.TrimPrefix(s.web, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	var moving sync.WaitGroup
	t.Cleanup(func() { c.Close(); moving.Wait() })

	piece := make([]byte, 250)
	if _, err = io.WriteString(c, ask(head, "")); err == nil {
		_ = c.SetDeadline(time.Now().Add(harness.ReadyWithin))
		_, err = move(c, piece)
		_ = c.SetDeadline(time.Time{})
	}
	if err != nil {
		t.Fatal(err)
	}

	moving.Go(func() {
		for err == nil {
			harness.Pause(t.Context(), time.Second/4)
			if _, err = move(c, piece); t.Context().Err() != nil {
				return
			}
		}
		t.Errorf("a slow client was cut off: %v", err)
	})
}

// TestE2EBesideSlowClients has 16 of 17 processes sleep, and 400 clients that would hold the last.
func TestE2EBesideSlowClients(t *testing.T) {
	t.Parallel()
	pages := 50 * harness.EnvInt(t, "POGOD_WEB_SECONDS", 1)
	inBothModes(t, "processes = 17", func(t *testing.T, s *site) {
		for range 200 {
			s.trickle(t, "POST /in\nContent-Length: 1000000", net.Conn.Write)
			s.trickle(t, "GET /megabyte", net.Conn.Read)
		}

		var took []time.Duration
		slept := s.underLoad(t, 16, "/sleeps", func() {
			r, due := s.regular(t, false), time.Now()
			for range pages {
				due = due.Add(time.Second / 50) // a page that is late makes the next ones late
				harness.Pause(t.Context(), time.Until(due))
				if status, body, err := r.post("/quick"); err != nil || body != "page /quick" {
					t.Fatalf("%d %q %v", status, body, err)
				}
				took = append(took, time.Since(due))
			}
		})

		slices.Sort(took)
		t.Logf("%d quick pages beside %d that slept: p50 %s, p99 %s, at most %s",
			pages, slept, took[pages/2], took[pages*99/100], took[pages-1])
	})
}
