package mesh

import (
	"encoding/binary"
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/wshub"
)

// What hubs say to each other. A packet is four bytes of length, big-endian, and then tagged fields.
// New verbs and fields belong to a feature level, and are held back until the cluster has it.

// verb is what a packet says.
type verb uint64

const (
	// About the two nodes.
	sayHello    verb = iota + 1 // reached, body: a hello
	sayPing                     // reached, round
	sayPong                     // round: what was published before it has found its home
	sayStatus                   // body: a status
	sayDoubt                    // body: a channelSet that may have missed events; node: pass it on; age: see doubt
	sayBye                      // the sender has handed all channels over
	sayQuestion                 // ticket, app, body: a question
	sayAnswer                   // ticket, body: a census
	sayReported                 // app, channel, user, present, stamp: a fact that a webhook has reported

	// To the home of a channel.
	sayPublish  // origin, except, rerouted, body: a frame
	sayFollow   // ticket, position, reached, subscribers, recoverable, events, members: those of the sender
	sayCount    // subscribers, recoverable
	sayOwn      // user, present, body: a member came to the sender or left it
	sayDigest   // digest
	sayUnfollow // the sender has no subscribers any more
	sayHandOver // as saySnapshot, without a ticket

	// From the home to a follower.
	saySnapshot // ticket, position, before, reached, recoverable, events, members; body and age: the cached frame
	sayEvent    // position, before, origin, except, body: a frame
	sayMember   // user, present, body: a member came to the cluster or left it
	sayTotal    // subscribers
	sayAgain    // the follower must send sayFollow again

	// To the home of a channel.
	sayMiss // a subscriber has found the cache empty

	// About the two nodes.
	sayPayload // body: what each later sayPublish or sayEvent without a body stands for; see payload.go
)

// packet has the fields of all verbs. The bytes of a received packet are valid until the next read.
type packet struct {
	verb         verb
	app, channel string
	wshub.Position
	before      uint64 // the packet has all events after this serial
	reached     uint64 // the receiver must give only higher serials
	origin      wshub.Origin
	except      uint64
	ticket      uint64 // ties an answer to its request
	round       uint64
	digest      uint64
	subscribers uint64
	age         uint64 // in nanoseconds
	stamp       wshub.Stamp
	recoverable bool
	present     bool
	rerouted    bool
	user, node  string
	body        []byte
	events      []packet // serial, except, age, body: the last events of the history
	members     []packet // user, body

	payload *wshub.Payload // no field on the wire: see payload.go
}

func (p *packet) event() wshub.Event {
	return wshub.Event{Frame: p.body, Except: p.except, Origin: p.origin, Payload: p.payload}
}

var errPacket = errors.New("malformed packet")

const (
	lengthBytes = 4
	tagStamp    = 23
)

// appendTo appends what the hubs of a feature level know of the packet: nothing, if they lack its verb.
func (p *packet) appendTo(b []byte, f *command.Features) []byte {
	if !f.HubPackets.Has(uint64(p.verb)) {
		return b
	}

	at := len(b)
	b = p.appendFields(append(b, make([]byte, lengthBytes)...), f.HubFields)
	binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-lengthBytes))
	return b
}

// allFields are the tags that appendFields writes.
var allFields = command.At(command.MaxLevel()).HubFields

// appendFields runs for each event and follower, and tagged.Fields would take twice as long.
func (p *packet) appendFields(b []byte, known command.Set) []byte {
	at := len(b)
	b = tagged.Uint(b, 1, uint64(p.verb))
	b = tagged.Bytes(b, 2, p.app)
	b = tagged.Bytes(b, 3, p.channel)
	b = tagged.Uint(b, 4, p.Epoch)
	b = tagged.Uint(b, 5, p.Serial)
	b = tagged.Uint(b, 6, uint64(p.origin))
	b = tagged.Uint(b, 7, p.except)
	b = tagged.Uint(b, 8, p.ticket)
	b = tagged.Uint(b, 9, p.round)
	b = tagged.Uint(b, 10, p.digest)
	b = tagged.Uint(b, 11, p.subscribers)
	b = tagged.Uint(b, 12, p.age)
	b = tagged.Bool(b, 13, p.recoverable)
	b = tagged.Bool(b, 14, p.present)
	b = tagged.Bytes(b, 15, p.user)
	b = tagged.Bytes(b, 16, p.body)
	b = tagged.Bytes(b, 17, encodeList(p.events, known))
	b = tagged.Bytes(b, 18, encodeList(p.members, known))
	b = tagged.Bytes(b, 19, p.node)
	b = tagged.Uint(b, 20, p.before)
	b = tagged.Uint(b, 21, p.reached)
	b = tagged.Bool(b, 22, p.rerouted)
	b = tagged.Uint(b, tagStamp, uint64(p.stamp))

	if known != allFields {
		return append(b[:at], tagged.Only(b[at:], known.Has)...)
	}
	return b
}

func encodeList(list []packet, known command.Set) (b []byte) {
	for i := range list {
		b = tagged.Item(b, list[i].appendFields(nil, known))
	}
	return b
}

// decode reads what follows the length.
func (p *packet) decode(b []byte) error {
	events, members, err := p.decodeFields(b)
	if err != nil {
		return err
	}
	if p.events, err = decodeList(events); err != nil {
		return err
	}
	p.members, err = decodeList(members)
	return err
}

// decodeFields leaves the two lists encoded.
func (p *packet) decodeFields(b []byte) (events, members []byte, err error) {
	*p = packet{}
	err = tagged.Fields{
		1: (*uint64)(&p.verb), 2: &p.app, 3: &p.channel, 4: &p.Epoch, 5: &p.Serial,
		6: (*uint8)(&p.origin), 7: &p.except, 8: &p.ticket, 9: &p.round, 10: &p.digest,
		11: &p.subscribers, 12: &p.age, 13: &p.recoverable, 14: &p.present, 15: &p.user,
		16: &p.body, 17: &events, 18: &members, 19: &p.node, 20: &p.before,
		21: &p.reached, 22: &p.rerouted, tagStamp: (*uint64)(&p.stamp),
	}.Decode(b)
	return events, members, err
}

func decodeList(b []byte) (list []packet, err error) {
	err = tagged.Each(b, func(item []byte) error {
		list = append(list, packet{})
		_, _, err := list[len(list)-1].decodeFields(item)
		return err
	})
	return list, err
}

// valid reports whether the frames and sets in a packet are whole: the rest of the hub relies on it.
func (p *packet) valid() bool {
	for i := range p.events {
		if !wshub.WholeFrame(p.events[i].body) {
			return false
		}
	}

	switch p.verb {
	case sayPublish, sayEvent:
		return len(p.body) == 0 || wshub.WholeFrame(p.body)
	case saySnapshot, sayHandOver:
		return p.Epoch != 0 && (p.body == nil || wshub.WholeFrame(p.body))
	case sayDoubt:
		return len(p.body) == 0 || len(p.body) == buckets/8
	default:
		return true
	}
}
