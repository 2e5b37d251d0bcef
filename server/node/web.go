package node

import (
	"net"
	"os"

	"pogod/internal/link"
	"pogod/server/config"
	"pogod/server/node/processes"
	"pogod/server/web/https"
	"pogod/vault"
)

// listeners are the two listeners for pages. Clients connect to web. The HTTP process connects to pages,
// where the PHP hosts accept its requests. The node only keeps them open, while those processes come and go.
type listeners struct {
	web   *net.TCPListener
	pages *net.UnixListener
	files [2]*os.File // of web and pages, as they are handed over

	keeper *https.Keeper // has the plain port; nil without domains
}

// openWeb opens the listeners of pages, if the node serves any.
func (n *node) openWeb() (err error) {
	if !n.cfg.Web.Enabled {
		return nil
	}

	at := n.cfg.Web.Listeners()[0]
	if n.web.web, err = bind(at.Address, at.Key); err != nil {
		return err
	}
	if n.web.pages, err = link.Open(processes.PagesSocket(n.cfg), link.Nobody); err != nil {
		return err
	}
	if n.web.files[0], err = n.web.web.File(); err != nil {
		return err
	}
	if n.web.files[1], err = n.web.pages.File(); err != nil {
		return err
	}
	return n.startHTTPS()
}

// startHTTPS opens the plain port and begins to order certificates, if there are domains.
func (n *node) startHTTPS() error {
	if !n.cfg.Web.HTTPS.On() {
		return nil
	}
	plain, err := bind(n.cfg.Web.HTTPS.Plain, "[web] plain_listen")
	if err != nil {
		return err
	}

	n.web.keeper = https.New(https.Config{
		Settings: func() *config.HTTPS { return &n.current.Config().Web.HTTPS },
		Vault:    vault.NewClient(n.proposer, n.group.FSM), Dir: processes.DomainsDir(n.cfg), Plain: plain,
		Now: n.group.FSM.Now, Log: n.log,
		Fresh: n.inTouch, CatchUp: n.catchUpSoon,
	})
	n.background.Go(func() { n.web.keeper.Run(n.life) }) // ended by life
	return nil
}

// close closes the node's own handles. Nothing can be lost in them.
func (l *listeners) close() {
	if l.web != nil {
		_ = l.web.Close()
	}
	if l.pages != nil {
		_ = l.pages.Close()
	}
	for _, f := range l.files {
		_ = f.Close() // a nil file only returns an error
	}
}
