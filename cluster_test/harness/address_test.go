package harness

import (
	"net"
	"testing"
)

func TestAFreeAddressIsGivenToNobodyElse(t *testing.T) {
	listen := func(address string) string {
		ln, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer ln.Close()
		return ln.Addr().String()
	}

	kept := map[string]bool{}
	for range 100 {
		address := FreeAddress(t)
		kept[listen(address)] = true
	}

	for range 2000 {
		if other := listen("127.0.0.1:0"); kept[other] {
			t.Fatal(other, "was given out again")
		}
	}
}
