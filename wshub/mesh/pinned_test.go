package mesh

import (
	"encoding/binary"
	"testing"

	"pogod/internal/pinned"
)

func TestPinnedPacket(t *testing.T) {
	t.Parallel()
	encode := func(p *packet) []byte { // appendTo would hold back a packet without a verb
		fields := p.appendFields(nil, allFields)
		return append(binary.BigEndian.AppendUint32(nil, uint32(len(fields))), fields...)
	}
	pinned.Record(t, "hub-packet", encode, func(b []byte) (*packet, error) {
		p := &packet{}
		return p, p.decode(b[lengthBytes:])
	})
}
