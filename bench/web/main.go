//go:build php

// Webbench compares the pages of pogod with those of nginx and php-fpm, and of the bare FrankenPHP
// library: the same script and the same PHP, in as many processes, under the same load from a
// process of its own, in interleaved rounds. make bench-web builds and runs it.
//
// The servers are "fpm", "bare", which has one process, and pogod's "classic" and "worker". Another
// build of pogod is named after its mode: "classic=/tmp/before/pogod". "classic+rules" and
// "worker+rules" have the twenty rules of rules.toml.
//
// Each line ends with what a request costs each program of the server: processor time and task switches.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "webbench:", err)
		os.Exit(1)
	}
}

func run() error {
	var (
		as          = flag.String("as", "", `"bare" or "load": the role in which the program starts itself`)
		pogod       = flag.String("pogod", "bin/pogod", "the program to compare")
		fpmRoot     = flag.String("fpm", "/", "where nginx and php-fpm are installed, or what scripts/fpm.sh prints")
		app         = flag.String("app", "bench/web/app", "the application")
		servers     = flag.String("servers", "fpm,classic,worker", `with commas, or "all"; ratios are to the first`)
		pages       = flag.String("pages", "hello,rows=150&name=somebody,work=5", "queries for index.php, with commas")
		rounds      = flag.Int("rounds", 5, "rounds")
		lasting     = flag.Duration("for", 4*time.Second, "how long each server is loaded in a round")
		settle      = flag.Duration("settle", 10*time.Second, "the wait after the start, while a front expects another")
		processes   = flag.Int("processes", 4, "PHP processes")
		connections = flag.Int("connections", 16, "keep-alive connections")
		encoding    = flag.String("encoding", "", `Accept-Encoding, such as "gzip"; without it nothing is compressed`)
		addr        = flag.String("addr", "", "the server's address, for -as")
		path        = flag.String("path", "", "the path to request, for -as load")
	)
	flag.Parse()
	root, err := filepath.Abs(*app)
	if err != nil {
		return err
	}

	switch *as {
	case "bare":
		return serve(root, *addr)
	case "load":
		return load(*addr, *path, *encoding, *connections, *lasting)
	}
	b := bench{
		pogod: *pogod, fpmRoot: *fpmRoot, app: root, encoding: *encoding,
		processes: *processes, connections: *connections, lasting: *lasting, settle: *settle,
	}
	names := strings.Split(*servers, ",")
	if *servers == "all" {
		names = allServers
	}
	return b.compare(names, strings.Split(*pages, ","), *rounds)
}

type bench struct {
	pogod, fpmRoot         string
	app, encoding          string
	processes, connections int
	lasting, settle        time.Duration

	running []*exec.Cmd // the processes of the servers
	homes   []string    // their temporary directories
}

// compare prints a line for each page and server.
func (b *bench) compare(names, pages []string, rounds int) error {
	defer b.stop()
	var addrs []string
	var programs [][]*exec.Cmd
	for _, name := range names {
		others := len(b.running)
		addr, err := b.start(name)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		addrs = append(addrs, addr)
		programs = append(programs, b.running[others:])
	}

	time.Sleep(b.settle)

	for _, page := range pages {
		rates, last := make([][]float64, len(names)), make([]result, len(names))
		used, requests := make([]costs, len(names)), make([]int, len(names))
		for round := range rounds + 1 { // the first warms up
			for i := range names {
				which := (i + round) % len(names) // the order rotates
				if round <= 1 {
					used[which], requests[which] = costs{}, 0
				}

				used[which].addAll(programs[which], -1)
				r, err := b.ask(addrs[which], "/index.php?"+page)
				if err != nil {
					return fmt.Errorf("%s: %w", names[which], err)
				}
				used[which].addAll(programs[which], 1)

				last[which] = r
				requests[which] += r.Requests
				if round > 0 {
					rates[which] = append(rates[which], float64(r.Requests)/r.Took.Seconds())
				}
			}
		}

		for i, name := range names {
			ratios := make([]float64, rounds)
			for round := range ratios {
				ratios[round] = rates[i][round] / rates[0][round]
			}
			fmt.Printf("page=%q server=%s processes=%d bytes=%d rate=%s ratio=%s p50=%s p99=%s %s\n",
				page, name, b.processes, last[i].Bytes, spread(rates[i], 0), spread(ratios, 3),
				last[i].P50.Round(time.Microsecond), last[i].P99.Round(time.Microsecond), used[i].each(requests[i]))
		}
	}
	return nil
}

// spread writes a median, the lowest and the highest.
func spread(v []float64, digits int) string {
	s := slices.Sorted(slices.Values(v))
	return fmt.Sprintf("%.*f (%.*f to %.*f)", digits, s[len(s)/2], digits, s[0], digits, s[len(s)-1])
}

// ask loads a server, from a process of its own.
func (b *bench) ask(addr, path string) (r result, err error) {
	cmd := exec.Command(os.Args[0], "-as", "load", "-addr", addr, "-path", path, "-encoding", b.encoding,
		"-connections", strconv.Itoa(b.connections), "-for", b.lasting.String())
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return r, fmt.Errorf("the load: %w", err)
	}
	return r, json.Unmarshal(out, &r)
}
