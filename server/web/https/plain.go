package https

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/netutil"

	"pogod/internal/wake"
	"pogod/server/web"
)

// The plain port is public, and shares the node's descriptors and memory. So it has narrow limits.
const (
	maxConnections = 2048 // further ones wait in the kernel
	maxHeaderBytes = 32 << 10
	maxCatching    = 8
	readWithin     = 5 * time.Second
	catchUpWithin  = 8 * time.Second // authorities wait for ten
)

const challengePath = "/.well-known/acme-challenge/"

func (k *Keeper) servePlain(life context.Context) {
	srv := &http.Server{
		Handler: http.HandlerFunc(k.answer), MaxHeaderBytes: maxHeaderBytes, ReadHeaderTimeout: readWithin,
		ReadTimeout: readWithin + catchUpWithin, WriteTimeout: readWithin + catchUpWithin,
		ErrorLog: slog.NewLogLogger(k.cfg.Log.Handler(), slog.LevelDebug),
	}
	srv.SetKeepAlivesEnabled(false)
	defer context.AfterFunc(life, func() { _ = srv.Close() })()

	if err := srv.Serve(netutil.LimitListener(k.cfg.Plain, maxConnections)); !errors.Is(err, http.ErrServerClosed) {
		k.cfg.Log.Error("[web] plain_listen is no longer served", "error", err)
	}
}

// answer answers a challenge, also for a domain that only other nodes have yet. It redirects all else.
func (k *Keeper) answer(w http.ResponseWriter, r *http.Request) {
	domain := web.HostName(r)
	token, challenged := strings.CutPrefix(r.URL.Path, challengePath)

	switch {
	case challenged:
		proof := k.proof(domain, token)
		if proof == "" {
			k.catchUp(r.Context())
			proof = k.proof(domain, token)
		}
		if proof == "" {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/plain")
		_, _ = io.WriteString(w, proof) // the order reports a failure
	case slices.Contains(k.cfg.Settings().Domains, domain):
		http.Redirect(w, r, web.SecureURL(r), http.StatusPermanentRedirect)
	default:
		http.NotFound(w, r)
	}
}

// proof returns the answer to a challenge, or "" if this node does not know it.
func (k *Keeper) proof(domain, token string) string {
	s, _ := k.cfg.Vault.Read() // the status reports a failure
	for key := range s {
		if name, _, ok := splitDomainKey(key); ok && name == domain {
			if o := recordOf(s, key).order; o.proof != "" && o.token == token {
				return o.proof
			}
		}
	}
	return ""
}

// catchUp waits for what is committed, also through an election. If that fails, the caller makes do with what the node
// has. It writes nothing to the log, because anybody can cause it.
func (k *Keeper) catchUp(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, catchUpWithin)
	defer cancel()
	select {
	case k.catching <- struct{}{}:
		defer func() { <-k.catching }()
	case <-ctx.Done():
		return
	}

	for k.cfg.CatchUp(ctx) != nil {
		if !wake.Wait(ctx, time.After(firstPoll)) {
			return
		}
	}
}
