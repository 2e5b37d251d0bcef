package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

// sample is what one measurement gave.
type sample struct {
	round int
	side  string
	work  *work
	probe float64 // of the disk before it, in microseconds
	paced float64 // the same with pauses, before a wake-up; else 0
	loadResult
	cpu     []float64 // seconds, of each node, the leader's first
	flushes float64   // of the disk's cache, all nodes together
	entries float64   // of the log

	roundTrip float64 // between the nodes after it, in microseconds; 0 without a delay
}

func (s *sample) rate() float64 { return float64(s.Ops) / s.Seconds }

// of seconds: microseconds for each operation
func (s *sample) each() float64    { return 1e6 / float64(max(s.Ops, 1)) }
func (s *sample) servers() float64 { return sum(s.cpu) * s.each() }
func (s *sample) client() float64  { return s.CPU * s.each() }

// flushed returns the disk's flushes for each operation.
func (s *sample) flushed() float64 { return s.flushes / float64(max(s.Ops, 1)) }

// batch returns the mean number of jobs that a consumer took in one call.
func (s *sample) batch() float64 { return float64(s.Ops) / float64(max(s.Batches, 1)) }

// perEntry returns how many operations share an entry of the log.
func (s *sample) perEntry() float64 {
	if s.entries <= 0 {
		return math.NaN()
	}
	return float64(s.Ops) / s.entries
}

// key names a round of a work.
func (s *sample) key() string { return fmt.Sprint(s.work.name, " #", s.round) }

func sum(all []float64) (n float64) {
	for _, v := range all {
		n += v
	}
	return n
}

// report collects the samples of a run.
type report struct {
	nodes   int
	sides   []string
	samples []*sample
}

// firstLine returns the first line that a program prints.
func firstLine(ctx context.Context, name string, arg ...string) string {
	out, err := exec.CommandContext(ctx, name, arg...).Output()
	if err != nil {
		return err.Error()
	}
	line, _, _ := strings.Cut(string(out), "\n")
	return line
}

// about prints what runs where.
func (r *report) about(ctx context.Context, o *options) {
	fmt.Printf("# machine=%d cores, Linux %s\n", runtime.NumCPU(), firstLine(ctx, "uname", "-r"))
	fmt.Printf("# pogod=%s\n", firstLine(ctx, o.pogod, "version"))
	if o.other != "" {
		fmt.Printf("# other=%s\n", firstLine(ctx, o.other, "version"))
	}
	if slices.Contains(o.sides, "redis") {
		fmt.Printf("# redis=%s: one server, streams, appendonly yes, appendfsync always\n",
			firstLine(ctx, "redis-server", "--version"))
	}
	if slices.Contains(o.sides, "nats") {
		fmt.Printf("# nats=%s: JetStream, file store, %d replicas, sync_interval: always\n",
			firstLine(ctx, o.nats, "-v"), r.nodes)
	}
	fmt.Printf("# nodes=%d on one machine and one disk, payload=%d bytes, each measurement %s after %s of warming up\n",
		r.nodes, o.payload, o.seconds, o.shorten(warmFor))
}

// add takes a sample and prints it as a line.
func (r *report) add(s *sample) {
	r.samples = append(r.samples, s)
	fmt.Printf("round=%d side=%s work=%q probe_us=%.0f paced_probe_us=%.0f ops=%d seconds=%.2f ops_per_s=%.0f "+
		"p50_us=%.0f p99_us=%.0f p999_us=%.0f "+
		"client_cpu_s=%.2f nodes_cpu_s=%.2f flushes=%.0f entries=%.0f mean_batch=%.1f round_trip_us=%.0f\n",
		s.round, s.side, s.work.name, s.probe, s.paced, s.Ops, s.Seconds, s.rate(), s.P50, s.P99, s.P999, s.CPU, s.cpu,
		s.flushes, s.entries, s.batch(), s.roundTrip)
}

// moved is how far the disk may be from its median in a good round.
const moved = .25

// print prints the tables.
func (r *report) print(w io.Writer) {
	probes := each(r.samples, func(s *sample) float64 { return s.probe })
	fmt.Fprintf(w, "\nThe disk, 4 KiB append + fdatasync, before each measurement: %s us.\n", spread(probes))
	if paced := slices.DeleteFunc(each(r.samples, func(s *sample) float64 { return s.paced }),
		func(us float64) bool { return us == 0 }); len(paced) > 0 {
		fmt.Fprintf(w, "One every %s, as in the wake-ups: %s us.\n", wakeEvery, spread(paced))
	}
	trips := each(r.samples, func(s *sample) float64 { return s.roundTrip })
	trips = slices.DeleteFunc(trips, func(us float64) bool { return us == 0 })
	if len(trips) > 0 {
		fmt.Fprintf(w, "A round trip through a relay, after each measurement: %s us.\n", spread(trips))
	}
	r.discard(w)

	busy := []kind{kindPush, kindAsync, kindCycle}
	r.table(w, busy, (*row).rates, "work", "a second", "pogod / side", "p50, p99, p99.9", "mean batch")
	r.table(w, []kind{kindWake}, (*row).wakes,
		"from before the push to the handler", "its p50 / pogod's", "p50, p99, p99.9")
	r.table(w, busy, (*row).costs, "for each job", "CPU of all nodes + client", "disk flushes", "jobs a log entry")
	r.table(w, []kind{kindIdle}, (*row).idling, "CPU, % of one core", "the first node (pogod's leader)", "another")
}

// discard throws away the rounds of a work in which the disk was not as in its others.
func (r *report) discard(w io.Writer) {
	byWork := map[string][]float64{}
	for _, s := range r.samples {
		byWork[s.work.name] = append(byWork[s.work.name], s.probe)
	}
	bad := map[string]bool{}
	for _, s := range r.samples {
		if mid := median(byWork[s.work.name]); math.Abs(s.probe-mid) > moved*mid {
			fmt.Fprintf(w, "Thrown away: "+
				"round %d of %q, because the disk was at %.0f us before %s, and at %.0f us in the middle.\n",
				s.round, s.work.name, s.probe, s.side, mid)
			bad[s.key()] = true
		}
	}
	r.samples = slices.DeleteFunc(r.samples, func(s *sample) bool { return bad[s.key()] })
}

// row is what one side did of one work.
type row struct {
	work  *work
	own   []*sample
	pogod []*sample // to compare with; none in pogod's own row
}

func (r *row) rates() []string {
	answered, batch := latency(r.own), "-"
	if r.work.plain {
		answered = "-"
	}
	if r.work.batch > 0 {
		batch = r.median((*sample).batch)
	}
	return []string{spread(each(r.own, (*sample).rate)), r.ratio((*sample).rate), answered, batch}
}

func (r *row) wakes() []string {
	return []string{r.ratio(func(s *sample) float64 { return 1 / s.P50 }), latency(r.own)}
}

func (r *row) costs() []string {
	cpu := r.median((*sample).servers) + " + " + r.median((*sample).client) + " us"
	return []string{cpu, r.median((*sample).flushed), r.median((*sample).perEntry)}
}

func (r *row) idling() []string {
	first := func(s *sample) float64 { return 100 * s.cpu[0] / s.Seconds }
	another := func(s *sample) float64 { return 100 * sum(s.cpu[1:]) / float64(len(s.cpu)-1) / s.Seconds }
	return []string{r.median(first), r.median(another)}
}

func (r *row) median(f func(*sample) float64) string { return number(each(r.own, f)) }

// ratio shows pogod's f over that of the side, round by round.
func (r *row) ratio(f func(*sample) float64) string {
	var all []float64
	for _, a := range r.pogod {
		for _, b := range r.own {
			if a.round == b.round {
				all = append(all, f(a)/f(b))
			}
		}
	}
	if len(all) == 0 {
		return "-"
	}
	slices.Sort(all)
	return fmt.Sprintf("%.2f x (%.2f to %.2f)", median(all), all[0], all[len(all)-1])
}

// table prints a row for each side of each work of these kinds.
func (r *report) table(w io.Writer, kinds []kind, cells func(*row) []string, title string, head ...string) {
	done := map[string]bool{}
	for _, s := range r.samples {
		if done[s.work.name] || !slices.Contains(kinds, s.work.kind) {
			continue
		}
		if len(done) == 0 {
			fmt.Fprintf(w, "\n| %s | side | %s |\n", title, strings.Join(head, " | "))
			fmt.Fprintf(w, "|%s\n", strings.Repeat("---|", len(head)+2))
		}
		done[s.work.name] = true

		for _, side := range r.sides {
			line := &row{work: s.work, own: r.of(side, s.work.name)}
			if side != "pogod" {
				line.pogod = r.of("pogod", cmp.Or(s.work.beside, s.work.name))
			}
			if len(line.own) > 0 {
				fmt.Fprintf(w, "| %s | %s | %s |\n", s.work.name, side, strings.Join(cells(line), " | "))
			}
		}
	}
}

// of returns a side's samples of a work.
func (r *report) of(side, work string) []*sample {
	return slices.DeleteFunc(slices.Clone(r.samples),
		func(s *sample) bool { return s.side != side || s.work.name != work })
}

func each(all []*sample, f func(*sample) float64) []float64 {
	out := make([]float64, len(all))
	for i, s := range all {
		out[i] = f(s)
	}
	return out
}

func median(all []float64) float64 {
	if len(all) == 0 {
		return math.NaN()
	}
	all = slices.Sorted(slices.Values(all))
	return (all[(len(all)-1)/2] + all[len(all)/2]) / 2
}

// spread shows the median, the lowest and the highest.
func spread(all []float64) string {
	if len(all) == 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f (%.0f to %.0f)", median(all), slices.Min(all), slices.Max(all))
}

// number shows the median.
func number(all []float64) string {
	switch m := median(all); {
	case math.IsNaN(m):
		return "-"
	case m >= 10:
		return fmt.Sprintf("%.0f", m)
	default:
		return fmt.Sprintf("%.2g", m)
	}
}

// latency shows the medians of the percentiles.
func latency(all []*sample) string {
	if len(all) == 0 {
		return "-"
	}
	at := func(f func(*sample) float64) string { return duration(median(each(all, f))) }
	return at(func(s *sample) float64 { return s.P50 }) + ", " +
		at(func(s *sample) float64 { return s.P99 }) + ", " + at(func(s *sample) float64 { return s.P999 })
}

// duration shows microseconds.
func duration(us float64) string {
	if us < 1000 {
		return fmt.Sprintf("%.0f us", us)
	}
	return fmt.Sprintf("%.3g ms", us/1000)
}
