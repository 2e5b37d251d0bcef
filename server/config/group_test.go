package config

import (
	"strings"
	"testing"
)

func TestGroupCannotEnterDataDir(t *testing.T) {
	t.Parallel()
	_, err := build(Options{Dir: "/srv", Env: vars{"POGOD_GROUP": "www-data"}.lookup}, nil)
	if err == nil || !strings.Contains(err.Error(), "is /srv/.pogod/pogod.sock, where the group www-data cannot reach it") {
		t.Error(err)
	}
}
