package wshub

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"math"
	"slices"
	"strings"
)

// A survey lists the largest channels of a cluster, however many there are. Each node names only its own largest, and
// then all are asked about those. So a channel is missed only if it is among the largest on no node.

// Survey describes an application on all nodes.
type Survey struct {
	Connections int64
	Total       int  // channels that match
	Estimated   bool // Total may be off by a few percent
	Largest     []ChannelSize
	Unanswered  []string // names of nodes whose sockets are not counted
}

// ChannelSize is a channel with subscribers.
type ChannelSize struct {
	Name        string
	Kind        string // "public", "private", "presence" or "encrypted"
	Subscribers int
	Users       *int // nil unless it is a presence channel
}

// Survey asks all nodes for the channels whose names contain match, which is in lower case. It lists at most most.
func (a *LiveApp) Survey(match string, most int) Survey {
	all := a.ask(Question{Prefix: new(""), Match: match, Largest: max(most, 1)})
	var names []string
	for name, one := range all.Channels {
		if one.Subscribers > 0 {
			names = append(names, name)
			all.Sample = append(all.Sample, hashOf(name))
		}
	}

	s := Survey{Connections: all.Connections, Total: all.Matching, Unanswered: all.Unanswered}
	if all.spread {
		s.Total, s.Estimated = distinct(all.Sample)
	}
	if most == 0 || len(names) == 0 {
		return s
	}

	names = all.largest(names, min(2*most, len(names)))
	exact := a.ask(Question{Channels: names, Users: true})
	for _, name := range exact.largest(names, most) {
		if one := exact.Channels[name]; one.Subscribers > 0 {
			s.Largest = append(s.Largest, sizeOf(name, one))
		}
	}
	s.Unanswered = slices.Compact(slices.Sorted(slices.Values(append(s.Unanswered, exact.Unanswered...))))
	return s
}

// largest sorts names by their subscribers, and returns the first.
func (c *Census) largest(names []string, most int) []string {
	slices.SortFunc(names, func(a, b string) int {
		return bySize(sized{a, c.Channels[a].Subscribers}, sized{b, c.Channels[b].Subscribers})
	})
	return names[:min(len(names), most)]
}

func sizeOf(name string, c channelCensus) ChannelSize {
	size := ChannelSize{Name: name, Kind: "public", Subscribers: c.Subscribers}
	switch k := kindOf(name); {
	case k&presence != 0:
		size.Kind, size.Users = "presence", new(len(c.Users))
	case k&encrypted != 0:
		size.Kind = "encrypted"
	case k&(private|personal) != 0:
		size.Kind = "private"
	}
	return size
}

type sized struct {
	name        string
	subscribers int
}

func bySize(a, b sized) int {
	if a.subscribers == b.subscribers {
		return strings.Compare(a.name, b.name)
	}
	return cmp.Compare(b.subscribers, a.subscribers)
}

// ownLargest is this node's answer to a question with Largest.
func (a *LiveApp) ownLargest(q Question, own *Census) {
	largest := least[sized]{most: q.Largest, compare: bySize}
	sample := least[uint64]{most: sampled, compare: cmp.Compare[uint64]}
	for _, c := range a.appendChannels(nil) {
		if c.Internal() || q.Match != "" && !strings.Contains(strings.ToLower(c.name), q.Match) {
			continue
		}
		c.mu.Lock()
		subscribers := c.subscribers
		c.mu.Unlock()

		if subscribers > 0 {
			own.Matching++
			largest.add(sized{c.name, subscribers})
			sample.add(hashOf(c.name))
		}
	}

	own.Sample = sample.sorted()
	for _, c := range largest.sorted() {
		own.Channels[c.name] = channelCensus{Subscribers: c.subscribers}
	}
}

// least keeps the first of many values, without sorting them all.
type least[T any] struct {
	most    int
	compare func(a, b T) int
	kept    []T
	full    bool // the first most of kept are sorted
}

func (l *least[T]) add(v T) {
	if l.full && l.compare(v, l.kept[l.most-1]) >= 0 {
		return
	}
	if l.kept = append(l.kept, v); len(l.kept) >= 2*l.most {
		l.kept, l.full = l.sorted(), true
	}
}

func (l *least[T]) sorted() []T {
	slices.SortFunc(l.kept, l.compare)
	return l.kept[:min(len(l.kept), l.most)]
}

// A channel may have subscribers on several nodes, so their counts cannot be added. Each node sends the lowest hashes
// of its channels' names instead: the more names there are, the lower these lie ("k minimum values"). With sampled of
// them, the usual error is 2%.
const sampled = 2048

// hashOf is the same on all nodes.
func hashOf(name string) uint64 {
	sum := sha256.Sum256([]byte(name))
	return binary.BigEndian.Uint64(sum[:])
}

// distinct says how many names the samples of all nodes stand for.
func distinct(hashes []uint64) (n int, estimated bool) {
	slices.Sort(hashes)
	if hashes = slices.Compact(hashes); len(hashes) < sampled {
		return len(hashes), false
	}
	return max(sampled, int((sampled-1)*(math.MaxUint64/float64(hashes[sampled-1])))), true
}
