package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"time"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
)

const (
	refreshEvery   = 3 * time.Second // how often the files of the node's certificate are checked
	maxCertificate = 16 << 10        // bytes
)

// Renewal keeps this node's certificate valid, and renews those of disposable nodes.
type Renewal struct {
	*thisNode
	port      *port
	identity  *identity.Identity
	dir       *datadir.Dir
	unrenewed error // why the certificate could not be loaded or renewed; guarded by mu
}

// Certificate returns when this node's certificate expires. err says why it could not be loaded
// from its files or renewed, and is nil if all is well.
func (rn *Renewal) Certificate() (expires time.Time, err error) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return rn.identity.Expires(), rn.unrenewed
}

// refresh renews the node's certificate when it is due, and loads changes of its files, until Close.
func (rn *Renewal) refresh() {
	for rn.ctx.Err() == nil {
		unanswered := rn.askForRenewal()
		did, err := rn.identity.Refresh(rn.dir)
		err = cmp.Or(err, unanswered)
		rn.mu.Lock()
		former := rn.unrenewed
		rn.unrenewed = err
		rn.mu.Unlock()

		expires := rn.identity.Expires()
		switch {
		case err == nil && did != "":
			rn.log.Info("the certificate of this node was "+did, "expires", expires)
		case err != nil && (former == nil || former.Error() != err.Error()):
			rn.log.Error("the certificate of this node cannot be loaded from its files or renewed: "+
				"the previous certificate stays in use", "expires", expires, "error", err)
		}
		rn.pause(refreshEvery, nil)
	}
}

// askForRenewal has a voter renew this node's certificate, if that is due.
func (rn *Renewal) askForRenewal() (err error) {
	if !rn.identity.NeedsVoter() {
		return nil
	}

	err = errors.New("none is known")
	for _, p := range rn.port.othersAndSeeds() {
		err = rn.port.readFrom(rn.ctx, p, identity.ProtoRenewal, func(_ string, r io.Reader) error {
			der, err := io.ReadAll(io.LimitReader(r, maxCertificate))
			if err != nil {
				return err
			}
			return rn.identity.StoreRenewed(rn.dir, der)
		})
		if err == nil {
			return nil
		}
	}
	return fmt.Errorf("no voter has renewed it: %w", err)
}

// sendRenewed gives a member a new certificate.
func (rn *Renewal) sendRenewed(k *conn) {
	defer func() { _ = k.Close() }()
	if der, err := rn.identity.Renewed(k.ConnectionState()); err == nil {
		_, _ = paced{k}.Write(der) // otherwise the node asks again
		_ = k.CloseWrite()
	}
}
