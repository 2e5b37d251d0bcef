package faults_test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// ledgerEnv names the file in which a node that was built with the patches writes down what
// its log holds and what its state machine was given; see package controls.
const ledgerEnv = "POGOD_SEEDED_LEDGER"

func ledgerFile(n *harness.Node) string { return filepath.Join(n.Home, "ledger") }

// The kinds of a ledger's lines, as in package controls.
const (
	ledgerOpened  = 'o'
	ledgerHeld    = 'h'
	ledgerCut     = 'c'
	ledgerApplied = 'a'
	ledgerState   = 's'
	ledgerLeads   = 'l'
	ledgerStalls  = 'w'

	ledgerLine = 25
)

// errDiffer is returned when two nodes have different entries, or states, at one index.
var errDiffer = errors.New("replicas differ")

// said is what a node says of an index: an entry, or the state behind it.
type said struct {
	term, sum uint64
	node      uint8 // that said it first
	kind      byte  // of the line; 0: nobody has said anything
	nodes     uint8 // a bit for each that said the same
}

func (s said) String() string {
	how := "it has applied"
	if s.kind == ledgerHeld {
		how = "its log holds"
	}
	return fmt.Sprintf("node %d: %s term %d, sum %08x", s.node, how, s.term, s.sum)
}

// agrees compares what a node says with what was said of the same index before, and reports
// whether it is the last of all nodes to do so.
func (s *said) agrees(o said, nodes int) (same, all bool) {
	if s.kind == 0 {
		*s = o
	}
	if s.term != o.term || s.sum != o.sum {
		return false, false
	}
	before := s.nodes
	s.nodes |= 1 << o.node
	return true, s.nodes != before && s.nodes == 1<<nodes-1
}

// comparison holds what all nodes have said of each index. It reads the nodes' ledgers while
// they run, and is read by one goroutine.
//
// What a state machine was given is committed, and so is all that its node's log holds up to
// there: each node must have the same, for ever, whatever became of the node since. The report says how many entries
// and states all had, because a node that received the data file has not seen the earlier ones.
type comparison struct {
	ledgers []*ledger
	entries []said           // by index
	states  map[uint64]*said // by index
	shared  harness.Shared
}

// ledger is what is known of one node.
type ledger struct {
	path    string
	read    int64           // bytes of it
	log     map[uint64]said // what the log holds behind applied
	applied uint64          // by this process
	leads   uint64          // the term in which it leads; 0: it does not
	stalls  int             // how often raft's main goroutine stood still
	cut     map[uint64]said // what the log held no more after the last cut
}

// compare begins a comparison of nodes that were started with ledgerEnv.
func compare(nodes []*harness.Node) *comparison {
	c := &comparison{states: map[uint64]*said{}}
	for _, n := range nodes {
		c.ledgers = append(c.ledgers, &ledger{path: ledgerFile(n), log: map[uint64]said{}})
	}
	return c
}

// look reads what is new in all ledgers. It fails with errDiffer, and says where.
func (c *comparison) look() error {
	for i, l := range c.ledgers {
		if err := l.news(func(line []byte) error { return c.take(i, line) }); err != nil {
			return err
		}
	}
	return nil
}

// news calls f with each whole line that the ledger has got since the last time.
func (l *ledger) news(f func(line []byte) error) error {
	file, err := os.Open(l.path)
	if err != nil {
		return err
	}
	defer file.Close()
	b, err := io.ReadAll(io.NewSectionReader(file, l.read, 1<<40))
	if err != nil {
		return err
	}
	for ; len(b) >= ledgerLine; b = b[ledgerLine:] {
		l.read += ledgerLine
		if err := f(b[:ledgerLine]); err != nil {
			return err
		}
	}
	return nil
}

// take takes a line of a node's ledger.
func (c *comparison) take(node int, line []byte) error {
	l, index := c.ledgers[node], binary.LittleEndian.Uint64(line[1:])
	s := said{
		kind: line[0], term: binary.LittleEndian.Uint64(line[9:]),
		sum: binary.LittleEndian.Uint64(line[17:]), node: uint8(node),
	}

	switch s.kind {
	case ledgerOpened:
		clear(l.log)
		l.applied, l.leads, l.cut = 0, 0, nil
	case ledgerCut:
		l.cut = map[uint64]said{}
		for i := range l.log {
			if i >= index && i <= s.term {
				l.cut[i] = l.log[i]
				delete(l.log, i)
			}
		}
	case ledgerHeld:
		if old, ok := l.cut[index]; ok && old.term != s.term {
			c.shared.Leftovers++
			delete(l.cut, index)
		}
		if index <= l.applied {
			return c.entry(index, s)
		}
		l.log[index] = s
	case ledgerApplied:
		return c.applied(l, index, s)
	case ledgerState:
		return c.state(index, s)
	case ledgerLeads:
		l.leads = s.term * s.sum
	case ledgerStalls:
		l.stalls++
	default:
		return fmt.Errorf("%s: no line begins with %q", l.path, s.kind)
	}
	return nil
}

// applied takes what a state machine was given: all that the log holds up to there is
// committed.
func (c *comparison) applied(l *ledger, index uint64, s said) error {
	if err := c.entry(index, s); err != nil {
		return err
	}
	for i := l.applied + 1; i <= index; i++ { // a new process begins at 1
		held, ok := l.log[i]
		if !ok {
			continue
		}
		if err := c.entry(i, held); err != nil {
			return err
		}
		delete(l.log, i)
	}
	l.applied = index
	return nil
}

// entry compares a committed entry with what others have there.
func (c *comparison) entry(index uint64, s said) error {
	for uint64(len(c.entries)) <= index {
		c.entries = append(c.entries, said{})
	}
	first := &c.entries[index]
	same, all := first.agrees(s, len(c.ledgers))
	if !same {
		return fmt.Errorf("%w at entry %d: %s; %s", errDiffer, index, first, s)
	}
	if all {
		c.shared.Entries++
	}
	return nil
}

// state compares the state behind an entry.
func (c *comparison) state(index uint64, s said) error {
	first := c.states[index]
	if first == nil {
		first = &said{}
		c.states[index] = first
	}
	same, all := first.agrees(s, len(c.ledgers))
	if !same {
		return fmt.Errorf("%w in their states behind entry %d of term %d, and not in their entries up to there: "+
			"node %d has %016x, node %d has %016x",
			errDiffer, index, s.term, first.node, first.sum, s.node, s.sum)
	}
	if all {
		c.shared.States++
	}
	return nil
}

// leader returns the node that began to lead last, if it does so still; else -1.
func (c *comparison) leader() int {
	leader, term := -1, uint64(0)
	for i, l := range c.ledgers {
		if l.leads > term {
			leader, term = i, l.leads
		}
	}
	return leader
}

// TestComparison shows which ledgers differ, and where.
func TestComparison(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name string
		says string // node, kind, index, term, sum
		want string
	}{
		{"the same", "0 h 1 1 7; 0 a 1 1 7; 1 h 1 1 7; 1 a 1 1 7", ""},
		{
			"leftovers of a deposed leader",
			"0 h 1 1 7; 0 h 2 1 8; 0 a 1 1 7; 1 h 1 1 7; 1 h 2 2 9; 1 a 2 2 9; 0 c 2 2 0; 0 h 2 2 9; 0 a 2 2 9", "",
		},
		{
			"leftovers that are applied", "1 h 2 2 9; 1 a 2 2 9; 0 h 2 1 8; 0 a 2 1 8",
			"at entry 2: node 1: it has applied term 2, sum 00000009; node 0: it has applied term 1, sum 00000008",
		},
		{
			"… beside a no-op, which no state machine is given", "1 h 2 2 9; 1 h 3 2 5; 1 a 3 2 5; 0 h 2 1 8; " +
				"0 a 2 1 8", "at entry 2: node 1: its log holds term 2, sum 00000009; node 0: it has applied term 1",
		},
		{
			"an entry of the same term", "0 h 2 2 8; 0 h 3 2 5; 0 a 3 2 5; 1 h 2 2 9; 1 h 3 2 5; 1 a 3 2 5",
			"at entry 2: node 0: its log holds term 2, sum 00000008; node 1: its log holds term 2, sum 00000009",
		},
		{
			"an applied one that is replaced", "0 a 2 1 8; 0 c 2 2 0; 0 h 2 2 9",
			"at entry 2: node 0: it has applied term 1, sum 00000008; node 0: its log holds term 2, sum 00000009",
		},
		{"an end that was lost", "0 h 2 1 8; 0 o 0 0 0; 0 h 2 2 9; 0 a 2 2 9; 1 a 2 2 9", ""},
		{"states", "0 s 4 2 8; 1 s 4 2 9", "in their states behind entry 4 of term 2"},
	} {
		k := &comparison{
			states: map[uint64]*said{}, ledgers: []*ledger{{log: map[uint64]said{}}, {log: map[uint64]said{}}},
		}
		var err error
		for s := range strings.SplitSeq(c.says, "; ") {
			var node int
			var kind string
			var index, term, sum uint64
			if _, e := fmt.Sscan(s, &node, &kind, &index, &term, &sum); e != nil {
				t.Fatal(e)
			}
			line := binary.LittleEndian.AppendUint64([]byte{kind[0]}, index)
			line = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(line, term), sum)
			if err == nil {
				err = k.take(node, line)
			}
		}
		if replaced := strings.Contains(c.says, " c ") && c.want == ""; replaced != (k.shared.Leftovers == 1) {
			t.Errorf("%s: %+v", c.name, k.shared)
		}
		if c.want == "" && err != nil || c.want != "" &&
			(!errors.Is(err, errDiffer) || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s: %v, want %q", c.name, err, c.want)
		}
	}
}
