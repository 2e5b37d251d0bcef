package faults_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestHubFaults kills, pauses and parts three nodes under the load of queue and hub. Every event that was
// taken reaches every client once and in one order, or the client is told. POGOD_HUB_SECONDS says for how
// long, and then presence has 15 s to be right again.
func TestHubFaults(t *testing.T) {
	t.Parallel()
	c, seed := newHubs(t, ""), harness.NewSeed(t)
	total := time.Duration(harness.EnvInt(t, "POGOD_HUB_SECONDS", 20)) * time.Second
	hub := startHubLoad(c, seed, fullHub)
	jobs := c.StartLoad(harness.LoadSpec{
		Seed: seed, Producers: 3, Consumers: harness.Consumers, Late: harness.Lates, Outstanding: 4, Rate: 50,
	})

	hub.calm.Store(false)
	s := &siege{c: c, l: jobs}
	if err := s.run(t.Context(), flapping(newStrikes(rand.New(rand.NewPCG(seed, 1)), total, strikeKinds))); err != nil {
		t.Fatal(err)
	}
	hub.calm.Store(true)

	healed := time.Now()
	harness.Until(t, func() bool { return hub.presenceDiffers() == "" }, hub.presenceDiffers)
	t.Logf("%d faults; all lists of members were right %s after the last", s.number, time.Since(healed))
	if os.Getenv("POGOD_HUB_SECONDS") != "" {
		harness.Pause(t.Context(), time.Until(healed.Add(15*time.Second)))
		if differs := hub.presenceDiffers(); differs != "" || time.Since(healed) > 16*time.Second {
			t.Error("not right after 15 s:", differs)
		}
	}

	if found := hub.finish(); len(found) > 0 || hub.recovered == 0 || hub.replayed == 0 {
		t.Errorf("%d violations: %v", len(found), found[:min(len(found), 40)])
	}
	if r, err := c.Judge(jobs, nil); err != nil || len(r.Violations) > 0 {
		t.Errorf("%v\n%s", err, r)
	}
}

// flapping makes of every second partition several short ones, with moments between them.
func flapping(plan []strike) (all []strike) {
	for i, s := range plan {
		if s.kind == harness.FaultKill || s.kind == harness.FaultPause || i%2 == 0 {
			all = append(all, s)
			continue
		}

		end := s.at + s.lasts
		s.lasts = time.Duration(300+s.pick%3500) * time.Millisecond
		for ; s.at < end; s.at += s.lasts + time.Duration(300+s.pick%700)*time.Millisecond {
			all = append(all, s)
		}
	}
	return all
}

func measurement(t *testing.T) {
	if os.Getenv("POGOD_MEASURE") == "" {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
}

// TestPushesBesideTheHub times pushes on a follower with the load of TestHubFaults and without, in turns. The same
// load on a second cluster shows how much of the difference comes from sharing the machine.
func TestPushesBesideTheHub(t *testing.T) {
	measurement(t)
	c := newHubs(t, "")
	own, other := startHubLoad(c, 1, fullHub), startHubLoad(newHubs(t, ""), 1, fullHub)
	k := c.Nodes[(c.Leader()+1)%3].Caller(link.RoleTool, "test")
	turns := []struct {
		name string
		busy *hubLoad
		took []time.Duration
	}{{name: "none"}, {name: "own", busy: own}, {name: "other", busy: other}}

	for i := range 10 * len(turns) {
		turn := &turns[i%len(turns)]
		for _, hub := range []*hubLoad{own, other} {
			hub.silent.Store(hub != turn.busy)
			hub.calm.Store(hub != turn.busy)
		}
		for range 300 {
			begin := time.Now()
			k.MustPush(harness.QueueNow, "a job")
			turn.took = append(turn.took, time.Since(begin))
			harness.Pause(t.Context(), 3*time.Millisecond)
		}
	}

	for _, turn := range turns {
		all := slices.Sorted(slices.Values(turn.took))
		t.Logf("load=%s p50=%s p99=%s", turn.name, all[len(all)/2], all[len(all)*99/100])
	}
}

// TestMillionSubscriptions gives 100,000 channels ten subscribers each, and has a node leave and come back.
func TestMillionSubscriptions(t *testing.T) {
	measurement(t)
	c := newHubs(t, "[websocket]\nping = \"1h\"\n")
	memory := func(when string) {
		for i, n := range c.Nodes {
			status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.Cmd.Process.Pid))
			metrics, _ := n.Get(t.Context(), "/metrics")
			figures := regexp.MustCompile(`(?m)^(VmRSS|go_memstats_next_gc_bytes|pogod_websocket_(channels|gaps)).*`)
			t.Logf("%s, node %d: %s", when, i, figures.FindAll(append(status, metrics...), -1))
		}
	}
	subscribe := func(socket int, n *harness.Node) {
		ws, _, err := openSocket(n)
		harness.Check(c.T, err)
		t.Cleanup(func() { ws.Close() })
		for i := range 1000 {
			text := fmt.Appendf(nil, `{"event":"pusher:subscribe","data":{"channel":"order-%d"}}`, socket%100*1000+i)
			harness.Check(c.T, ws.WriteMessage(websocket.TextMessage, text))
		}
		for range 1000 {
			_, _, err := ws.ReadMessage()
			harness.Check(c.T, err)
		}
	}

	memory("empty")
	begin := time.Now()
	for socket := range 1000 {
		subscribe(socket, c.Nodes[socket%3])
	}
	memory(fmt.Sprint("after ", time.Since(begin)))

	n := c.Nodes[2]
	n.Stop()
	for socket := 2; socket < 1000; socket += 3 {
		subscribe(socket, c.Nodes[socket%2])
	}
	harness.Check(c.T, os.Remove(n.LogPath()))
	begin = time.Now()
	n.Start()
	harness.Eventually(t, "it has its channels", func() bool {
		log, _ := os.ReadFile(n.LogPath())
		return strings.Contains(string(log), `their homes" nodes=3`)
	})
	memory(fmt.Sprint("whole ", time.Since(begin), " after its start"))
}
