package vault_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"pogod/vault"
	"pogod/vault/vaulttest"
)

func set(t *testing.T, c *vault.Client, key, value string, want error) {
	t.Helper()
	err := c.Change(t.Context(), key, func(vault.Secrets) ([]byte, error) { return []byte(value), nil })
	if !errors.Is(err, want) {
		t.Fatalf("%.20s: %v, want %v", key, err, want)
	}
}

func TestOvertakenChangeDecidesAgain(t *testing.T) {
	t.Parallel()
	c := vaulttest.New(t)
	err := c.Change(t.Context(), "a", func(s vault.Secrets) ([]byte, error) {
		if len(s) == 0 {
			set(t, c, "b", "other", nil)
		}
		return []byte("saw " + string(s["b"])), nil
	})
	if s, _ := c.Read(); err != nil || string(s["a"]) != "saw other" {
		t.Errorf("%q, %v", s, err)
	}
}

func TestLimits(t *testing.T) {
	t.Parallel()
	c := vaulttest.New(t)
	set(t, c, "", "x", vault.ErrLimit)
	set(t, c, strings.Repeat("k", vault.MaxKeyBytes+1), "x", vault.ErrLimit)
	set(t, c, "large", strings.Repeat("x", vault.MaxValueBytes+1), vault.ErrLimit)
	for i := range vault.MaxKeys {
		set(t, c, strconv.Itoa(i), "x", nil)
	}

	set(t, c, "more", "x", vault.ErrLimit)
	set(t, c, "0", strings.Repeat("x", vault.MaxValueBytes), nil)
	set(t, c, "1", "", nil)
	set(t, c, "more", "x", nil)
}
