package faults_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate"
	"pogod/server/config"
	"pogod/server/web/https"
	"pogod/storage"
	"pogod/vault"
)

// The certificate that the story leaves in the vault, and how it is checked.

const (
	storyDomain    = "shop.example.org"
	storyCertified = 90 * 24 * time.Hour
	storyAuthority = "https://127.0.0.1:14000/dir" // harness.Pebble's; a part of the key in the vault
)

// certify gives the stopped node a life with PHP, in which it orders a certificate. Only a node with pages does that.
func (s *story) certify(commit string) {
	t := s.T
	lan := harness.NewLAN(t, 2)
	var ca *harness.Pebble
	ca = harness.StartPebble(t, lan, int(storyCertified.Seconds()), func(w http.ResponseWriter, r *http.Request) {
		_, proof, _ := ca.Get(lan.Addrs[0]+":80", "http://"+r.Host+r.URL.Path, nil) // without it the order fails
		fmt.Fprint(w, proof)
	})
	defer ca.Stop()

	app := t.TempDir()
	harness.Check(t, os.Mkdir(filepath.Join(app, "public"), 0o700))
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(harness.SchemePage))

	bin, space, addr := s.Bin, s.Space, s.Addr
	s.Bin = filepath.Join(harness.ReleasedWithPHP(t, commit), "pogod")
	s.Space, s.Addr = lan.Hosts[0], lan.Addrs[0]+":8083"
	s.begin(fmt.Sprintf("domains = [%q]\n%s[php]\napp = %q\n", storyDomain, ca.Settings(), app))
	ca.AwaitPage(0, storyDomain)
	first := certificateIn(s.Node, filepath.Join(s.Dir, "https"))
	if s.level >= stepsLevel { // the record then also has a request, and a former key
		s.Run("certificate", "replace", storyDomain)
		harness.Eventually(t, "the node has the new certificate", func() bool {
			return certificateIn(s.Node, filepath.Join(s.Dir, "https")) != first
		})
	}
	s.Stop()
	s.Bin, s.Space, s.Addr = bin, space, addr

	// It has paths of this machine, and each start writes it.
	harness.Check(t, os.RemoveAll(filepath.Join(s.Dir, "pogod-bin")))
	s.Certificate = certificateIn(s.Node, filepath.Join(s.Dir, "https"))
}

// certificateIn returns the SHA-256 of the file with the story's certificate and its key.
func certificateIn(n *harness.Node, dir string) string {
	n.T.Helper()
	return fmt.Sprintf("%x", sha256.Sum256(harness.ReadFile(n.T, certificate.DomainFile(dir, storyDomain))))
}

// hasCertificate stops a node, and has the certificate written from its vault, as a node with pages does at its start.
func (o *opening) hasCertificate(n *harness.Node) {
	if o.Certificate == "" {
		return
	}
	n.Kill() // the lists have committed its data file
	store, err := storage.Open(filepath.Join(n.Dir, dataFile))
	if err != nil {
		o.T.Fatal(err)
	}
	defer store.Close()

	dir := o.T.TempDir()
	settings := &config.HTTPS{Domains: []string{storyDomain}, Directory: storyAuthority}
	https.New(https.Config{
		Settings: func() *config.HTTPS { return settings },
		Vault:    vault.NewClient(nil, storedVault{store}),
		Dir:      dir,
		Now:      o.At.UnixMilli,
		Fresh:    func() bool { return true },
		Log:      slog.New(slog.DiscardHandler),
	})
	if got := certificateIn(n, dir); got != o.Certificate {
		o.T.Errorf("the certificate in the vault is %s, not %s", got, o.Certificate)
	}
}

// storedVault is the vault.Reader of a data file that no node has open.
type storedVault struct{ *storage.Store }

func (storedVault) WaitApplied(context.Context, uint64) error   { return nil }
func (v storedVault) ViewVault(f func(*storage.Tx) error) error { return v.View(f) }
