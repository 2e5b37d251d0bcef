package main

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/fasthttp/websocket"
)

//go:embed events.php
var eventsPage []byte

const (
	eventChannels = 60 // each with one socket; so many that each node is the home of some
	eventPages    = 8  // that publish at once
	eventsWarm    = 300 * time.Millisecond
)

// pace is how many events a second are asked for, and how many pages share them.
type pace struct{ rate, pages int }

// The first pace is as good as idle. The last is more than one page can do, so it never pauses.
var paces = []pace{{100, eventPages}, {2000, eventPages}, {10_000, eventPages}, {200_000, 1}}

const profiledRate = 10_000

// eventFigures names what a measurement returns.
var eventFigures = []string{
	"events_per_s", "p50_us", "p99_us", "call_p50_us", "call_p99_us", "echo_p50_us", "servers_cpu_us",
}

// hub is one side of the comparison of events.
type hub struct {
	name      string
	socket    string     // where PHP publishes; "": by pogod's function
	url       string     // of WebSockets, on another node
	subscribe string     // a client's first message, with %d for the channel
	processes []*process // the publishers' node, the sockets' node, the rest
}

// publishers are the pages of events.php.
type publishers struct {
	web     string // their address
	echo    string // a socket that answers them at once: the least that a call can cost on this machine
	seconds time.Duration
	warmFor time.Duration
}

// runEvents measures events from PHP on one node to sockets on another, and prints a table.
func runEvents(ctx context.Context, o *options, dir string) error {
	c, err := newPogod(o, o.pogod, dir)
	if err != nil {
		return err
	}
	defer c.stop()
	if err := c.start(ctx); err != nil {
		return err
	}
	ours := &hub{
		name: "pogod", url: "ws://" + c.nodes[1].web + "/app/key?protocol=7",
		subscribe: `{"event":"pusher:subscribe","data":{"channel":"c%d","recover":{}}}`,
		processes: []*process{c.nodes[0].process, c.nodes[1].process, c.nodes[2].process},
	}

	theirs, err := startCentrifuge(ctx, dir)
	defer endAll(theirs.processes)
	if err != nil {
		return err
	}
	fmt.Printf("# %s\n# %s\n", firstLine(ctx, o.pogod, "version"), firstLine(ctx, "redis-server", "--version"))

	echo, err := net.Listen("unix", filepath.Join(dir, "echo"))
	if err != nil {
		return err
	}
	defer echo.Close()
	go answerLines(echo, func(string, string) error { return nil }) // ended by Close

	pages := publishers{c.nodes[0].web, echo.Addr().String(), o.seconds, o.shorten(eventsWarm)}
	return compareHubs(ctx, o, pages, ours, theirs)
}

// compareHubs measures both sides in interleaved rounds.
func compareHubs(ctx context.Context, o *options, pages publishers, ours, theirs *hub) error {
	var rows []string
	figures := map[string][2][]float64{} // by row, side and round
	for round := 1; round <= o.rounds; round++ {
		for _, p := range paces {
			for side, h := range []*hub{ours, theirs} {
				fmt.Printf("round=%d side=%s rate=%d", round, h.name, p.rate)
				got, err := h.measure(ctx, o, pages, p, round)
				if err != nil {
					return err
				}

				for i, name := range eventFigures {
					fmt.Printf(" %s=%.0f", name, got[i])
					row := fmt.Sprint(p.rate, " | ", name)
					both, known := figures[row]
					if !known {
						rows = append(rows, row)
					}
					both[side] = append(both[side], got[i])
					figures[row] = both
				}
				fmt.Println()
			}
		}
	}

	fmt.Println("\n| rate | | pogod | centrifuge | centrifuge / pogod |\n|---|---|---|---|---|")
	for _, row := range rows {
		a, b := figures[row][0], figures[row][1]
		var ratios []float64
		for i := range a {
			ratios = append(ratios, b[i]/a[i])
		}
		fmt.Printf("| %s | %s | %s | %.2f x (%.2f to %.2f) |\n",
			row, spread(a), spread(b), median(ratios), slices.Min(ratios), slices.Max(ratios))
	}
	return nil
}

// measure has the pages publish, and returns the eventFigures. It fails unless as many events arrive.
func (h *hub) measure(ctx context.Context, o *options, pages publishers, p pace, round int) ([]float64, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*o.seconds+20*time.Second)
	defer cancel()
	echoes, err := pages.publish(ctx, p, pages.echo, time.Now().Add(pages.warmFor))
	if err != nil {
		return nil, err
	}

	arrivals := make(chan arrival, p.rate*int(o.seconds.Seconds()+2)) // room for all
	for channel := range eventChannels {
		if err := h.listen(ctx, channel, arrivals); err != nil {
			return nil, err
		}
	}

	for i := 0; o.perf != "" && p.rate == profiledRate && i < len(h.processes); i++ {
		s := &sample{side: h.name, round: round, work: &work{id: fmt.Sprint("node", i)}}
		stop, err := profile(o.perf, s, h.processes[i].pid())
		if err != nil {
			return nil, err
		}
		defer stop()
	}

	warm, before := time.Now().Add(pages.warmFor), make(chan float64, 1)
	time.AfterFunc(pages.warmFor, func() { before <- h.cpu() })
	calls, err := pages.publish(ctx, p, h.socket, warm)
	if err != nil {
		return nil, err
	}

	var ways []float64
	for len(ways) < len(calls) {
		select {
		case a := <-arrivals:
			if a.sent >= warm.UnixMicro() {
				ways = append(ways, float64(a.read-a.sent))
			}
		case <-ctx.Done():
			return nil, fmt.Errorf("%d of %d events arrived: %w", len(ways), len(calls), ctx.Err())
		}
	}

	slices.Sort(ways)
	n, p50, p99 := float64(len(ways)), len(ways)/2, len(ways)*99/100
	cpu := (h.cpu() - <-before) * 1e6 / n
	echo := echoes[len(echoes)/2]
	return []float64{n / o.seconds.Seconds(), ways[p50], ways[p99], calls[p50], calls[p99], echo, cpu}, nil
}

// publish runs the pages, and returns the sorted microseconds of their calls after the time warm.
func (s publishers) publish(ctx context.Context, p pace, socket string, warm time.Time) ([]float64, error) {
	var pages sync.WaitGroup
	first, gap := warm.Add(-s.warmFor).UnixMicro(), 1_000_000/p.rate
	took, errs := make([][]float64, p.pages), make([]error, p.pages)
	for i := range p.pages {
		page := fmt.Sprintf("http://%s/?first=%d&every=%d&warm=%d&end=%d&channels=%d&socket=%s", s.web,
			first+int64(i*gap), p.pages*gap, warm.UnixMicro(), warm.Add(s.seconds).UnixMicro(),
			eventChannels, url.QueryEscape(socket))
		pages.Go(func() { errs[i] = awaitJSON(ctx, page, &took[i]) })
	}
	pages.Wait()

	calls := slices.Concat(took...)
	if err := cmp.Or(errs...); err != nil || len(calls) == 0 {
		return nil, cmp.Or(err, errors.New("no event was published"))
	}
	slices.Sort(calls)
	return calls, nil
}

// cpu returns the seconds of processor time of all servers.
func (h *hub) cpu() (seconds float64) {
	for _, p := range h.processes {
		s, _ := cpuOf(p.pid()) // one that has ended takes none
		seconds += s
	}
	return seconds
}

// arrival is the way of one event, in microseconds of the machine's clock.
type arrival struct{ sent, read int64 }

// listen subscribes a new socket to a channel, and reports its events until ctx ends.
func (h *hub) listen(ctx context.Context, channel int, arrivals chan<- arrival) error {
	ws, _, err := websocket.DefaultDialer.DialContext(ctx, h.url, nil)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = ws.Close() })
	if err := ws.WriteMessage(websocket.TextMessage, fmt.Appendf(nil, h.subscribe, channel)); err != nil {
		return err
	}

	for subscribed := false; !subscribed; {
		_, frame, err := ws.ReadMessage()
		if err != nil {
			return err
		}
		subscribed = strings.Contains(string(frame), `"epoch"`) // either side's word that it can recover
	}

	go func() { // ended by Close
		for _, frame, err := ws.ReadMessage(); err == nil; _, frame, err = ws.ReadMessage() {
			read := time.Now().UnixMicro()
			for line := range strings.Lines(string(frame)) { // centrifuge joins events
				if parts := strings.Split(line, "@"); len(parts) == 3 {
					sent, _ := strconv.ParseInt(parts[1], 10, 64) // else it is missing in the end
					arrivals <- arrival{sent, read}
				}
			}
		}
	}()
	return nil
}
