package https

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/mholt/acmez/v3/acme"

	"pogod/server/config"
	"pogod/vault"
)

// privateSuffix ends the name of an account's key in the vault.
const privateSuffix = ".key"

// account returns the cluster's account. Each request registers the stored key anew: an authority answers with the
// account that it has for the key, and makes one if it has lost it.
func (e *acmeRequest) account(ctx context.Context) (acme.Account, error) {
	secrets, err := e.Vault.Read()
	if err := cmp.Or(err, e.authority.closed); err != nil {
		return acme.Account{}, err
	}
	name := accountName(secrets, e.settings)
	key := secrets[name+privateSuffix]

	account, err := e.register(ctx, key)
	_, unreadable := keyIn(key)
	if unreadable != nil || isProblem(err, acme.ProblemTypeUnauthorized) { // there is none, or it was deactivated
		if key, err = newKey(); err == nil {
			account, err = e.register(ctx, key)
		}
	}
	if err != nil {
		return account, fmt.Errorf("registering the account: %w", err)
	}
	if err := e.storeKey(ctx, name, key); err != nil {
		return account, err
	}

	if next := secrets[rolloverKey(e.settings.Directory)]; next != nil {
		return e.rollOver(ctx, name, account, next)
	}
	return account, nil
}

func (e *acmeRequest) register(ctx context.Context, keyPEM []byte) (account acme.Account, err error) {
	if account.PrivateKey, err = keyIn(keyPEM); err != nil {
		return account, err
	}
	account.TermsOfServiceAgreed = true
	if e.settings.Email != "" {
		account.Contact = []string{"mailto:" + e.settings.Email}
	}
	return e.authority.NewAccount(ctx, account)
}

// storeKey stores an account's key, if that has changed.
func (e *acmeRequest) storeKey(ctx context.Context, name string, key []byte) error {
	secrets, err := e.Vault.Read()
	if err != nil || bytes.Equal(secrets[name+privateSuffix], key) {
		return err
	}
	return e.set(ctx, name+privateSuffix, key)
}

// rollOver gives the account a new key. With the leaked one, others could get certificates without a challenge.
// An authority that cannot do that still issues certificates, and is asked again with the next order.
func (e *acmeRequest) rollOver(
	ctx context.Context, name string, account acme.Account, next []byte,
) (acme.Account, error) {
	key, err := keyIn(next)
	if err != nil {
		return account, err
	}
	rolled, refused := e.authority.AccountKeyRollover(ctx, account, key)
	if refused != nil { // it may have been done, with its answer lost
		rolled, err = e.authority.GetAccount(ctx, acme.Account{PrivateKey: key})
	}
	if isRefusal(err) && e.mayPass(ctx, refused) {
		err = refused
	} else if isRefusal(err) {
		e.Log.Warn("the account keeps its old key", "authority", e.settings.Directory, "error", failureText(refused))
		return account, nil
	}
	if err != nil {
		return account, fmt.Errorf("replacing the key of the account: %w", err)
	}

	if err := e.storeKey(ctx, name, next); err != nil {
		return account, err
	}
	e.Log.Info("the account has a new key", "authority", e.settings.Directory)

	marker := rolloverKey(e.settings.Directory)
	return rolled, e.change(ctx, marker, func(s vault.Secrets) []byte {
		if bytes.Equal(s[marker], next) {
			return nil
		}
		return s[marker] // a later request has asked for yet another
	})
}

// rolloverRepeats is how many requests in a row may fail for the account's new key. No certificate expires for it.
const rolloverRepeats = 2

// mayPass reports whether a change of the account's key that has failed is worth a pause and a repeat.
func (e *acmeRequest) mayPass(ctx context.Context, failure error) bool {
	directory, _ := e.authority.GetDirectory(ctx) // the account has fetched it
	return directory.KeyChange != "" && !isRefusal(failure) && e.found.orders+e.found.revocations < rolloverRepeats
}

// accountName is an account's key in the vault, without a suffix: acme/AUTHORITY/users/EMAIL/USER. Without an e-mail
// address, any account with the authority will do.
func accountName(secrets vault.Secrets, s *config.HTTPS) string {
	authority := s.Directory
	if u, err := url.Parse(s.Directory); err == nil {
		path := strings.Trim(strings.NewReplacer("/", "-", `\`, "-").Replace(u.Path), "-")
		authority = strings.TrimSuffix(u.Host+"-"+path, "-")
	}
	folder := "acme/" + plainName(authority) + "/users/"

	for _, key := range slices.Sorted(maps.Keys(secrets)) {
		if name, ok := strings.CutSuffix(key, privateSuffix); ok && s.Email == "" && strings.HasPrefix(key, folder) {
			return name
		}
	}
	email := cmp.Or(s.Email, "default")
	user, _, _ := strings.Cut(email, "@")
	return folder + plainName(email) + "/" + plainName(user)
}

var (
	spelledOut = strings.NewReplacer(" ", "_", "+", "_plus_", "*", "wildcard_", ":", "-", "..", "")
	notPlain   = regexp.MustCompile(`[^\w@.-]`)
)

// plainName is a part of an account's name. It is a stored format.
func plainName(text string) string {
	return notPlain.ReplaceAllString(spelledOut.Replace(strings.ToLower(text)), "")
}
