package mesh

import (
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

func allFeatures() *command.Features { return command.At(command.MaxLevel()) }

func TestEveryFieldOfAPacketHasALevel(t *testing.T) {
	t.Parallel()
	for tag := range uint64(64) {
		_, _, err := new(packet).decodeFields(tagged.Uint(nil, tag, 1))
		known := err == nil || !strings.Contains(err.Error(), "not known")
		if known != allFeatures().HubFields.Has(tag) {
			t.Errorf("field %d is known: %v, and has a level: %v", tag, known, !known)
		}
	}
}

func TestALevelHoldsBackPacketsAndFields(t *testing.T) {
	t.Parallel()
	const tagUser = 15
	older := *allFeatures()
	older.HubPackets &^= 1 << sayDigest
	older.HubFields &^= 1 << tagUser

	if b := (&packet{verb: sayDigest, digest: 7}).appendTo(nil, &older); len(b) > 0 {
		t.Errorf("a newer packet was written: %x", b)
	}

	sent := packet{verb: sayFollow, user: "ada", node: "n", members: []packet{{user: "bob", body: []byte("x")}}}
	var got packet
	if err := got.decode(sent.appendTo(nil, &older)[lengthBytes:]); err != nil {
		t.Fatal(err)
	}
	if got.user != "" || got.node != "n" || got.members[0].user != "" || string(got.members[0].body) != "x" {
		t.Errorf("%+v", got)
	}
}
