package tasks

import "pogod/internal/link"

// Load returns what a pool's runners do, and how many tasks wait for one.
func (d *Dispatch) Load(pool string) (l link.Load) {
	d.mu.Lock()
	defer d.mu.Unlock()
	p := d.pools[pool]
	if p == nil {
		return l
	}

	l.Backlog = p.queue.Len()
	for _, runner := range p.free {
		l.Idle = append(l.Idle, runner.conn.Peer.PID)
	}
	for _, t := range d.running {
		if t.pool == p {
			l.Working = append(l.Working, t.runner.conn.Peer.PID)
		}
	}
	return l
}
