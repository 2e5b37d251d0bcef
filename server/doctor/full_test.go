package doctor

import (
	"os"
	"strings"
	"testing"
)

func TestAFullDiskIsNotCalledFailing(t *testing.T) {
	t.Parallel()
	p := &checker{}
	p.synced("disk", t.TempDir(), 0, os.WriteFile("/dev/full", []byte{0}, 0o600))
	if len(p.all) != 1 || !strings.HasPrefix(p.all[0].Advice, "free some space") {
		t.Errorf("%+v", p.all)
	}
}
