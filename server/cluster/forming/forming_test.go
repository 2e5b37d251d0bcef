package forming

import (
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var ours, theirs = must(NewKey("one secret\n")), must(NewKey("another secret"))

// empty is a candidate that answers, and whose rounds the test makes.
type empty struct {
	*Candidate
	ln net.Listener
}

// candidates starts nodes that expect three, and each name all.
func candidates(t *testing.T, names ...string) (all []empty) {
	t.Helper()
	for _, name := range names {
		all = append(all, candidateIn(t, t.TempDir(), name))
	}
	return naming(all...)
}

// candidateIn starts one that has listened for long enough.
func candidateIn(t *testing.T, path, name string) empty {
	t.Helper()
	dir, ln := must(datadir.Open(path)), must(net.Listen("tcp", "127.0.0.1:0"))
	c := &Candidate{Dir: dir, Name: name, Address: ln.Addr().String(), Expect: 3, Key: ours}
	if err := c.begin(); err != nil {
		t.Fatal(err)
	}
	c.began = c.began.Add(-listenFor)

	var serving sync.WaitGroup
	serving.Go(func() { c.accept(ln, &serving) })
	t.Cleanup(func() {
		_ = ln.Close()
		serving.Wait()
		_ = dir.Close()
	})
	return empty{c, ln}
}

func naming(all ...empty) []empty {
	for _, c := range all {
		c.Join = nil
		for _, o := range all {
			c.Join = append(c.Join, o.Address)
		}
	}
	return all
}

// rounds gives each two rounds, until one founds. It returns that one, the rest, and the last obstacle.
func rounds(t *testing.T, all []empty) (founder empty, rest []empty, why string) {
	t.Helper()
	for i := 0; i < 2*len(all) && founder.Candidate == nil; i++ {
		c := all[i%len(all)]
		if _, err := c.round(t.Context(), c.ln); err != nil {
			why = err.Error()
		} else {
			founder, why = c, ""
		}
	}
	for _, c := range all {
		if !identity.Exists(c.Dir) {
			rest = append(rest, c)
		}
	}
	return founder, rest, why
}

func TestFoundingNeedsExactlyTheExpectedNodes(t *testing.T) {
	t.Parallel()
	half := candidates(t, "a", "b", "c")
	for _, c := range half {
		c.Join = append(c.Join, "127.0.0.1:1")
	}

	for want, all := range map[string][]empty{
		"leads to 2":  candidates(t, "a", "b"),
		"leads to 4":  candidates(t, "a", "b", "c", "d"),
		`called "a"`:  candidates(t, "a", "b", "a"),
		"must answer": half,
	} {
		if _, rest, why := rounds(t, all); len(rest) != len(all) || !strings.Contains(why, want) {
			t.Errorf("%q, want %q", why, want)
		}
	}
}

func TestAgreementBindsUntilTheFounderIsWiped(t *testing.T) {
	t.Parallel()
	founder, rest, why := rounds(t, candidates(t, "a", "b", "c"))
	if len(rest) != 2 || len(must(identity.Load(founder.Dir)).Founders) != 3 {
		t.Fatal(why)
	}
	for _, c := range rest {
		if err := c.loadAgreement(); err != nil { // as after a restart
			t.Fatal(err)
		}
	}

	if _, _, why = rounds(t, naming(candidates(t, "d")[0], rest[0], rest[1])); !strings.Contains(why, "may have founded") {
		t.Fatalf("with another node in the founder's place: %q", why)
	}
	if _, _, why = rounds(t, naming(candidates(t, founder.Name)[0], rest[0], rest[1])); why != "" {
		t.Errorf("with the founder wiped: %s", why)
	}
}

func TestWrongSecretOrCredentialGetsNothing(t *testing.T) {
	t.Parallel()
	voter := candidates(t, "a")[0]
	line := must(NewKey("one secret")).Credential("pool")
	trusting := &Key{public: ours.public, shown: theirs.shown} // it goes on, although the voter has another key

	for name, c := range map[string]*Candidate{
		"right":              {Credential: must(ParseCredential(line + "\r\n"))},
		"another secret":     {Key: theirs},
		"and no check":       {Key: trusting},
		"another cluster's":  {Credential: must(ParseCredential(theirs.Credential("pool")))},
		"under another name": {Credential: must(ParseCredential(strings.Replace(line, ".pool.", ".other.", 1)))},
		"without a name":     {Credential: &Credential{voters: ours.public}},
	} {
		c.Dir = voter.Dir
		a, err := c.ask(t.Context(), voter.Address, true)
		if right := name == "right"; (err == nil) != right || (a.ID != "") != right {
			t.Errorf("%s: %+v, %v", name, a, err)
		}
	}
}

func TestRemovedCandidateTakesANewID(t *testing.T) {
	t.Parallel()
	c := candidates(t, "a")[0]
	before := c.Dir.NodeID()
	if _, err := c.join(t.Context(), []Answer{{Cluster: "c", Removed: true}}); err == nil || c.Dir.NodeID() == before {
		t.Errorf("it is still %s: %v", before, err)
	}
}

// fromImage starts nodes whose directories have the same node.json, and these further files.
func fromImage(t *testing.T, files map[string]string, names ...string) (all []empty) {
	t.Helper()
	for _, name := range names {
		path := t.TempDir()
		files["node.json"] = `{"id":"0123456789abcdef"}`
		for file, text := range files {
			if err := os.WriteFile(path+"/"+file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		all = append(all, candidateIn(t, path, name))
	}
	return naming(all...)
}

func TestMachinesFromOneImage(t *testing.T) {
	t.Parallel()
	if _, rest, why := rounds(t, fromImage(t, map[string]string{}, "a", "b", "c")); len(rest) != 2 {
		t.Errorf("they have not founded: %s", why)
	}

	agreed := map[string]string{agreementFile: `{"voters":[{"id":"0123456789abcdef","name":"a"}]}`}
	_, rest, why := rounds(t, fromImage(t, agreed, "a", "b", "c"))
	if len(rest) != 3 || !strings.Contains(why, "same id") {
		t.Errorf("from an image that has agreed: %q", why)
	}
}

// restarted returns a new process on the directory of c. It does not answer.
func restarted(t *testing.T, c empty) empty {
	t.Helper()
	again := &Candidate{Dir: c.Dir, Name: c.Name, Address: c.Address, Join: c.Join, Expect: c.Expect, Key: c.Key}
	if err := again.begin(); err != nil {
		t.Fatal(err)
	}
	return empty{again, c.ln}
}

func TestRivalIsRememberedOverARestart(t *testing.T) {
	t.Parallel()
	c := candidates(t, "a")[0]
	for range 2 {
		_, _ = c.join(t.Context(), []Answer{{Cluster: "c", Obstacle: "it is up", Rival: "1"}})
	}
	if got := restarted(t, c).remembered.Rivals; !slices.Equal(got, []string{"1"}) {
		t.Errorf("it remembers %q", got)
	}
}

func TestNoFoundingWhileACallerMayHaveData(t *testing.T) {
	t.Parallel()
	all := candidates(t, "a", "b", "c")
	all[0].began = time.Now().Add(time.Hour)
	if _, rest, _ := rounds(t, all); len(rest) != 3 {
		t.Fatal("they have founded before one has listened")
	}
	all[0].began = all[1].began

	wiped := candidates(t, "d")[0]
	caller := identity.Peer{ID: datadir.NewID(), Name: "d", Address: "127.0.0.1:1"}
	if err := (&Candidate{Key: ours}).Call(t.Context(), all[0].Address, caller); err != nil {
		t.Fatal(err)
	}
	if _, rest, _ := rounds(t, all); len(rest) != 3 {
		t.Fatal("they have founded while the caller is silent")
	}
	if got := restarted(t, all[0]).remembered.Callers; !slices.Equal(got, []identity.Peer{caller}) {
		t.Errorf("after a restart it remembers %+v", got)
	}

	caller.Address = wiped.Address
	if err := (&Candidate{Key: ours}).Call(t.Context(), all[0].Address, caller); err != nil {
		t.Fatal(err)
	}
	if _, rest, why := rounds(t, all); len(rest) != 2 {
		t.Errorf("with the caller wiped: %s", why)
	}
}
