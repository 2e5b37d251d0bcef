package forming

import (
	"net"
	"strings"
	"sync"
	"testing"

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
		dir, ln := must(datadir.Open(t.TempDir())), must(net.Listen("tcp", "127.0.0.1:0"))
		c := &Candidate{Dir: dir, Name: name, Address: ln.Addr().String(), Expect: 3, Key: ours}
		if err := c.loadAgreement(); err != nil {
			t.Fatal(err)
		}
		var serving sync.WaitGroup
		serving.Go(func() { c.accept(ln, &serving) })
		t.Cleanup(func() {
			_ = ln.Close()
			serving.Wait()
			_ = dir.Close()
		})
		all = append(all, empty{c, ln})
	}
	return naming(all...)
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
