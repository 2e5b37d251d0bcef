// Command peers measures pogod beside NATS JetStream, Redis streams or another build of itself, on one machine, in
// interleaved rounds:
//
//	go run . -pogod ../../bin/pogod -rounds 5
//
// Each side gets the same work, from one process of its own, over the same number of connections with the same number
// of outstanding requests, and answers after an fsync on a quorum. Lines of key=value are the measurements; a table in
// Markdown ends them. The README beside this file says what is measured.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"pogod/bench/slownet/relay"
)

// options are the flags.
type options struct {
	pogod, nats string
	other       string
	dir         string
	nodes       int
	rounds      int
	seconds     time.Duration
	only        *regexp.Regexp
	sides       []string
	prefetch    int
	payload     int
	keep        bool
	events      bool
	perf        string
	network     *relay.Network // nil without -round-trip
}

// scale is the factor for all that prepares a measurement. It is below 1 if -for is under a second.
func (o *options) scale() float64 { return min(1, o.seconds.Seconds()) }

func (o *options) shorten(usual time.Duration) time.Duration {
	return time.Duration(float64(usual) * o.scale())
}

func main() {
	if s := os.Getenv(loadEnv); s != "" {
		exit(runLoad(s))
		return
	}
	if a := os.Args; len(a) == 5 && a[1] == "centrifuge" {
		exit(serveCentrifuge(a[2], a[3], a[4]))
		return
	}

	var o options
	flag.BoolVar(&o.events, "events", false, "measure events of WebSockets beside centrifuge, instead of jobs")
	flag.StringVar(&o.pogod, "pogod", "../../bin/pogod", "the binary of pogod")
	flag.StringVar(&o.other, "other", "", "another binary of pogod, to run as the side \"other\"")
	flag.StringVar(&o.nats, "nats", "", "the binary of nats-server; \"\": build the version in go.mod")
	flag.StringVar(&o.dir, "dir", os.TempDir(), "where all sides keep their data; the disk that is measured")
	flag.IntVar(&o.nodes, "nodes", 3, "nodes of each side: 3, or 1 for a node alone beside JetStream R1 and Redis")
	flag.IntVar(&o.rounds, "rounds", 5, "interleaved rounds")
	flag.DurationVar(&o.seconds, "for", 5*time.Second,
		"how long each measurement is; wake-ups and idling four times as long")
	only := flag.String("only", ".", "regular expression of the works to measure, as \"^push\"")
	sides := flag.String("sides", "", "the sides to run, in their order (default pogod,nats; with -nodes 1 also redis)")
	flag.IntVar(&o.prefetch, "prefetch", 4, "messages that a pull consumer of NATS asks for ahead")
	flag.IntVar(&o.payload, "payload", 256, "bytes in each job")
	flag.BoolVar(&o.keep, "keep", false, "keep configuration and logs")
	flag.StringVar(&o.perf, "perf", "",
		"folder for a perf.data of each measurement's leader; profiled figures are lower")
	roundTrip := flag.Duration("round-trip", 0, "delay the traffic between the nodes, so that a round trip is so long")
	flag.Parse()

	var err error
	if o.only, err = regexp.Compile(*only); err == nil && (o.nodes != 1 || o.events) && o.nodes != 3 {
		err = errors.New("-nodes is 3, or 1 without -events")
	}
	if o.payload < leastPayload {
		err = fmt.Errorf("-payload is at least %d", leastPayload)
	}
	if *roundTrip != 0 && (o.nodes == 1 || o.events) {
		err = errors.New("-round-trip is for jobs on three nodes")
	}
	if err == nil {
		err = o.setSides(*sides)
	}
	if err == nil && *roundTrip != 0 {
		o.network, err = relay.New(*roundTrip)
	}
	if err == nil {
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		err = run(ctx, &o)
		stop()
	}
	exit(err)
}

// setSides reads the flag -sides. Another build runs right after pogod, unless the list gives its place.
func (o *options) setSides(list string) error {
	known := []string{"pogod", "nats", "redis"}
	o.sides = []string{"pogod", "nats"}
	if o.nodes == 1 {
		o.sides = append(o.sides, "redis")
	}
	if list != "" {
		o.sides = strings.Split(list, ",")
	}

	if o.other != "" {
		known = append(known, "other")
		if !slices.Contains(o.sides, "other") {
			o.sides = slices.Insert(o.sides, slices.Index(o.sides, "pogod")+1, "other")
		}
	}

	for _, side := range o.sides {
		if !slices.Contains(known, side) {
			return fmt.Errorf("no side %q: there are pogod, nats, redis, and other with -other", side)
		}
	}
	return nil
}

func exit(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

// cluster is one side under test: its nodes run from start to stop.
type cluster interface {
	// start makes new, empty nodes and returns when they serve.
	start(ctx context.Context) error
	// prepare makes what the work needs and returns the nodes, the leader first.
	prepare(ctx context.Context, w *work) ([]node, error)
	// entries is the length of the log that the prepared work writes to, at the leader; 0: unknown.
	entries(ctx context.Context) uint64
	stop()
}

// node is a process of a side.
type node struct {
	address string // for clients
	pid     int
}

// run makes the rounds and prints the report. A fresh cluster serves each group of works, and only one runs at a time,
// so that an idle one costs the other nothing.
func run(ctx context.Context, o *options) error {
	dir, err := os.MkdirTemp(o.dir, "peers")
	if err != nil {
		return err
	}
	if o.keep {
		fmt.Println("# kept:", dir)
	} else {
		defer os.RemoveAll(dir) //nolint:errcheck // what is left is small
	}

	if o.events {
		return runEvents(ctx, o, dir)
	}

	d, err := newDisk(dir)
	if err != nil {
		return err
	}
	defer d.close()

	if o.nats == "" && slices.Contains(o.sides, "nats") {
		o.nats = filepath.Join(dir, "nats-server")
		if out, err := exec.CommandContext(ctx, "go", "build", "-o", o.nats,
			"github.com/nats-io/nats-server/v2").CombinedOutput(); err != nil {
			return fmt.Errorf("build nats-server (run this in its own folder): %w\n%s", err, out)
		}
	}

	r := &report{nodes: o.nodes, sides: o.sides}
	r.about(ctx, o)
	for round := 1; round <= o.rounds; round++ {
		for _, g := range groups(o) {
			for _, name := range o.sides {
				home := filepath.Join(dir, fmt.Sprintf("%s%d%s", name, round, g[0].kind))
				c, err := newCluster(name, o, home)
				if err == nil {
					err = turn(ctx, o, c, name, round, g, d, r)
				}
				if err != nil {
					return fmt.Errorf("%s, round %d, %s: %w", name, round, g[0].kind, err)
				}
				if !o.keep {
					_ = os.RemoveAll(home)
				}
			}
		}
	}
	r.print(os.Stdout)
	return nil
}

func newCluster(name string, o *options, home string) (cluster, error) {
	switch name {
	case "nats":
		return newNATS(o, home)
	case "redis":
		abs, err := filepath.Abs(home) // Redis changes its directory
		return &redisSide{home: abs}, err
	case "other":
		return newPogod(o, o.other, home)
	}
	return newPogod(o, o.pogod, home)
}

// turn is one side's works of a group, one after the other.
func turn(ctx context.Context, o *options, c cluster, side string, round int, g []*work, d *disk, r *report) error {
	defer c.stop()
	if err := c.start(ctx); err != nil {
		return err
	}
	for _, w := range g {
		if !w.runsOn(side) {
			continue
		}

		nodes, err := c.prepare(ctx, w)
		if side == "other" && errors.Is(err, errors.ErrUnsupported) {
			fmt.Printf("# %s leaves out %q: %v\n", side, w.name, err)
			continue
		}
		if err != nil {
			return fmt.Errorf("%s: %w", w.name, err)
		}
		if !sleep(ctx, o.shorten(settleFor)) {
			return ctx.Err()
		}

		s := &sample{round: round, side: side, work: w}
		if s.probe, err = d.probe(o.scale()); err == nil && w.kind == kindWake {
			s.paced, err = d.paced(o.scale())
		}
		if err != nil {
			return err
		}
		if err := measure(ctx, o, c, w, nodes, d, s); err != nil {
			return fmt.Errorf("%s: %w", w.name, err)
		}
		if s.roundTrip, err = o.checkNetwork(nodes); err != nil {
			return fmt.Errorf("%s: %w", w.name, err)
		}
		r.add(s)
	}
	return nil
}

// settleFor is what a new stream, or what the last work left behind, gets before a measurement.
const settleFor = time.Second

func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
