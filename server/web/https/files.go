package https

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/certificate"
	"pogod/internal/datadir"
)

// Status is how a domain is served by this node.
type Status struct {
	Domain        string
	From, Expires time.Time // zero: it has no certificate
	Note          string    // "": all is well
}

// Statuses returns those of all domains, as of the last second.
func (k *Keeper) Statuses() []Status { return *k.statuses.Load() }

// copied is a certificate in a file. It is zero if there is none.
type copied struct {
	pem         []byte
	from, until time.Time
}

// copyAll brings the files and the statuses up to date.
func (k *Keeper) copyAll() {
	settings, fresh := k.cfg.Settings(), k.cfg.Fresh()
	secrets, unread := k.cfg.Vault.Read()

	var statuses []Status
	files := map[string]copied{}
	for _, domain := range settings.Domains {
		r, file := recordOf(secrets, domainKey(domain, settings.Directory)), k.look(domain)
		var unwritten error
		if r.replaces(file, fresh) {
			unwritten = k.write(domain, &r)
			file = k.look(domain)
		}

		trouble := cmp.Or(unread, unwritten)
		if r.hurry(k.reloaded.Load(), k.cfg.Now()); r.due(k.cfg.Now()) {
			trouble = cmp.Or(trouble, *k.unstored.Load())
		}
		files[domain] = file
		statuses = append(statuses, Status{domain, file.from, file.until, note(domain, file, &r, trouble, time.Now())})
	}

	k.copied = files
	k.statuses.Store(&statuses)
	k.current.CompareAndSwap(false, fresh)
	k.removeOthers(settings.Domains)
}

// replaces reports whether a certificate belongs in a file. An older one does after a change of the authority, but not
// while the node lags: after a restart its state may be older than its files.
func (r *record) replaces(file copied, fresh bool) bool {
	return len(r.pem) > 0 && !bytes.Equal(r.pem, file.pem) &&
		(r.from > file.from.UnixMilli() || fresh && r.until > time.Now().UnixMilli())
}

// look reads a domain's file. One that cannot be used counts as missing, and so is written again.
func (k *Keeper) look(domain string) copied {
	file := certificate.DomainFile(k.cfg.Dir, domain)
	pem, _ := os.ReadFile(file)
	if last := k.copied[domain]; bytes.Equal(pem, last.pem) {
		return last
	}
	pair, err := certificate.Pair(file, file)
	if err != nil {
		return copied{}
	}
	return copied{pem, pair.Leaf.NotBefore, pair.Leaf.NotAfter}
}

func (k *Keeper) write(domain string, r *record) error {
	if err := os.MkdirAll(k.cfg.Dir, 0o700); err != nil {
		return err
	}
	if err := datadir.WriteFile(certificate.DomainFile(k.cfg.Dir, domain), r.pem); err != nil {
		return err
	}
	k.cfg.Log.Info("a new certificate is in use", "domain", domain, "expires", stamp(time.UnixMilli(r.until)))
	return nil
}

// removeOthers removes the files of former domains. After an error, the next call tries again.
func (k *Keeper) removeOthers(domains []string) {
	files, _ := os.ReadDir(k.cfg.Dir)
	for _, f := range files {
		if !slices.Contains(domains, f.Name()) {
			_ = os.Remove(filepath.Join(k.cfg.Dir, f.Name()))
		}
	}
}

// note says what is wrong with a domain, or returns "".
func note(domain string, file copied, r *record, trouble error, now time.Time) string {
	state := fmt.Sprintf("the certificate of %s expires at %s", domain, stamp(file.until))
	if file.pem == nil {
		state = domain + " has no certificate yet"
	} else if now.After(file.until) {
		state = fmt.Sprintf("the certificate of %s expired at %s", domain, stamp(file.until))
	}
	if r.wanted {
		state += ", it is to be replaced"
	}

	switch {
	case trouble != nil:
		return fmt.Sprintf("%s, and a new one cannot be stored: %v", state, trouble)
	case strings.Contains(r.failure, x509.UnknownAuthorityError{}.Error()):
		return fmt.Sprintf("%s, and the last order has failed: %s. For an authority of your own, set [web] acme_root",
			state, r.failure)
	case r.failure != "" && r.held(now.UnixMilli()):
		return fmt.Sprintf("%s, and the last order has failed: %s. The authority has asked for a pause, and the next "+
			"order is at %s", state, r.failure, stamp(time.UnixMilli(max(r.next, r.heldUntil))))
	case r.failure != "":
		return fmt.Sprintf("%s, and the last order has failed: %s. Check that the nodes reach the authority, and that "+
			`port 80 of the domain leads to them. The next order is at %s, or within a minute of "pogod config reload"`,
			state, r.failure, stamp(time.UnixMilli(r.next)))
	case r.revokeFailure != "" && len(r.unrevoked(now.UnixMilli())) > 0:
		return fmt.Sprintf("a former certificate of %s is not revoked yet: %s. The next try is at %s",
			domain, r.revokeFailure, stamp(time.UnixMilli(r.revokeAt)))
	case !certificate.EndsSoon(file.from, file.until, now):
		return ""
	case r.order.url != "":
		return state + ": the authority is working on an order"
	}
	return state + ": a node orders one while the cluster has a leader"
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
