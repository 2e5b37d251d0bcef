package api

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"strings"
)

// Bearer is the holder of a token. The token itself is not stored.
type Bearer struct {
	Name string
	Role Role
	Hash [sha256.Size]byte // of the token
}

// hashPrefix says how a token was hashed. A fast hash is safe, because a token is 256 random bits.
const hashPrefix = "sha256:"

// NewToken makes a token, and the text of its hash for the configuration.
func NewToken() (token, hash string) {
	token = NewSecret("pogod_")
	sum := sha256.Sum256([]byte(token))
	return token, hashPrefix + hex.EncodeToString(sum[:])
}

// NewSecret returns 256 random bits as text, behind a prefix.
func NewSecret(prefix string) string {
	var b [32]byte
	_, _ = rand.Read(b[:]) // never fails
	return prefix + base64.RawURLEncoding.EncodeToString(b[:])
}

// NewBearer makes a Bearer from the values in the configuration.
func NewBearer(name, role, hash string) (Bearer, error) {
	r, err := ParseRole(role)
	if err != nil {
		return Bearer{}, err
	}

	digits, ok := strings.CutPrefix(hash, hashPrefix)
	sum, err := hex.DecodeString(digits)
	if !ok || err != nil || len(sum) != sha256.Size {
		return Bearer{}, errors.New(
			`the hash of a token is "sha256:" and 64 hexadecimal digits, as "pogod admin token" prints it`)
	}
	return Bearer{name, r, [sha256.Size]byte(sum)}, nil
}
