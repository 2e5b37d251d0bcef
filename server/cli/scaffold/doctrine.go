package scaffold

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"pogod/server/config"
)

// Doctrine's transport is transactional: the message of a transaction that is rolled back never runs. This file finds
// the applications that rely on that, and gives them the outbox.

var doctrineDSN = regexp.MustCompile(wrappers + `doctrine://([\w.]+)`) // the group is the connection

// KeepTransactions plans the outbox for an application that comes from Doctrine's transport, and offers it to others.
func (p *Plan) KeepTransactions() {
	if !p.UsesBundle || !p.requires(doctrineBundle) {
		return
	}

	connections := p.formerConnections()
	hasMoved := p.Has(config.DefaultFile) && (p.Has(outboxScript) || !p.leavesTransport)
	if len(connections) == 0 || hasMoved {
		p.OfferOutbox()
		return
	}

	const why = "With Doctrine's transport, a rollback takes a dispatch back. On pogod, the outbox does that"

	// An application with a pogod.toml may be on its server, where the DSN is a variable of the environment.
	// Without the bundle, Symfony would not boot with its setting.
	if p.Has(config.DefaultFile) || !p.hasBundle() {
		p.OutboxCommand = "pogod init --outbox=" + connections[0]
		p.note("%s. Add it with %q before you change the DSN.", why, p.OutboxCommand)
		return
	}

	p.note(`%s, so init adds it. "pogod init --no-outbox" does not.`, why)
	p.addOutbox(connections)
}

// formerConnections returns the connections of the Doctrine transports that the application has, or may have had.
func (p *Plan) formerConnections() []string {
	var connections []string
	var hasOtherKind bool
	all := p.messengers()
	for _, m := range all {
		for _, dsn := range m.dispatchDSNs() {
			if found := doctrineDSN.FindStringSubmatch(dsn); found != nil {
				connections = append(connections, found[1])
			} else if isOfBroker(dsn) {
				hasOtherKind = true
			}
		}
	}

	// Once the DSN is replaced, only the transport's package is left.
	if len(connections) == 0 && !hasOtherKind && p.requires("symfony/doctrine-messenger") {
		if name := cmp.Or(all[0].connection, "default"); connectionName.MatchString(name) {
			return []string{name}
		}
	}

	slices.Sort(connections)
	return slices.Compact(connections)
}

// dispatchDSNs returns the DSNs of the transports that take dispatches, which a failure transport does not.
func (m *messenger) dispatchDSNs() (all []string) {
	for _, t := range m.transports {
		if !slices.Contains(m.failures, t.Name) {
			all = append(all, strings.TrimSpace(m.resolve(t.DSN)))
		}
	}

	// Transports that are configured in PHP most likely have the usual variable.
	if len(m.unread) > 0 {
		all = append(all, m.variable(dsnVariable))
	}
	return all
}

// isOfBroker reports whether a DSN that is not Doctrine's has another server, such as Redis.
func isOfBroker(dsn string) bool {
	kind, _, isKnown := strings.Cut(dsn, "://")
	return isKnown && !ourDSN.MatchString(dsn) && kind != "sync" && kind != "in-memory"
}

// hasBundle reports whether Composer has installed the bundle.
func (p *Plan) hasBundle() bool { return p.Has("vendor/pogod/pogod") }
