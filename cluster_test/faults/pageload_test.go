package faults_test

import (
	"context"
	"crypto/x509"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"pogod/cluster_test/harness"
)

// quickOrders shortens the pauses between orders, and ends each within orderWithin; see package controls.
const quickOrders = "POGOD_SEEDED_QUICK_ORDERS=1"

const (
	orderWithin     = 10 * time.Second
	certificateLife = 30 * time.Second
	pagePace        = 200 * time.Millisecond // between two requests to one node
)

var pageDomains = []string{"a.test", "b.test", "c.test"}

// stopsPages are the faults in which a node may serve no page. The loss of a quorum is none of them.
var stopsPages = []string{
	harness.FaultKill, harness.FaultWipe, harness.FaultFlip, harness.FaultDisk, harness.FaultFull, harness.FaultStream,
	harness.FaultHang, harness.FaultRepair,
}

// pageLoad asks each node for pages over HTTPS, while the nodes renew their certificates and faults strike.
type pageLoad struct {
	c          *harness.Cluster
	ca         *harness.Pebble
	app        string
	began      time.Time
	stop       func()
	challenges atomic.Int64

	mu             sync.Mutex     // guards the rest
	down           map[int]string // the node that a fault stops, by the fault's number
	faults         int            // how many last
	calmSince      time.Time
	upSince        map[string]time.Time
	seen           map[string][]seenCertificate // by domain
	served, missed int
	found          []harness.Violation
}

type seenCertificate struct {
	*x509.Certificate
	first time.Time
}

// newPageLoad starts an authority on the last host of the cluster's network.
func newPageLoad(c *harness.Cluster) *pageLoad {
	l := &pageLoad{
		c: c, app: c.T.TempDir(),
		down: map[int]string{}, upSince: map[string]time.Time{}, seen: map[string][]seenCertificate{},
	}
	l.ca = harness.StartPebble(c.T, c.LAN, int(certificateLife.Seconds()), l.balance)
	harness.Check(c.T, os.Mkdir(l.app+"/public", 0o700))
	harness.WriteFile(c.T, l.app+"/public/index.php", []byte(harness.SchemePage))
	return l
}

func (l *pageLoad) settings() string {
	return fmt.Sprintf("\n[php]\napp = %q\n[web]\nprocesses = 1\naccess_log = 'off'\ndomains = ['%s']\n%s",
		l.app, strings.Join(pageDomains, "', '"), l.ca.Settings())
}

// balance passes a request for a challenge to the next node that listens, however that is doing.
func (l *pageLoad) balance(w http.ResponseWriter, r *http.Request) {
	nodes, next := l.c.LAN.Addrs[:voters+l.c.Workers], int(l.challenges.Add(1))
	for i := range nodes {
		if _, body, err := l.ca.Get(nodes[(next+i)%len(nodes)]+":80", "http://"+r.Host+r.URL.Path, nil); err == nil {
			fmt.Fprint(w, body)
			return
		}
	}
}

// start waits for the first certificates.
func (l *pageLoad) start() {
	ctx, cancel := context.WithCancel(l.c.T.Context())
	var all sync.WaitGroup
	l.began, l.stop = time.Now(), func() { cancel(); all.Wait() }
	l.c.T.Cleanup(l.stop)

	for node := range l.c.Nodes {
		last := map[string]*x509.Certificate{}
		for _, domain := range pageDomains {
			last[domain] = l.ca.AwaitPage(node, domain)
		}
		all.Go(func() { // ended by stop
			for i := 0; harness.Pause(ctx, pagePace); i++ {
				l.visit(node, pageDomains[i%len(pageDomains)], last)
			}
		})
	}
}

func (l *pageLoad) struck(fault int, kind, where string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.faults++
	if slices.Contains(stopsPages, kind) {
		l.down[fault] = where
	}
}

func (l *pageLoad) healed(fault int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.upSince[l.down[fault]] = time.Now()
	delete(l.down, fault)
	l.faults, l.calmSince = l.faults-1, time.Now()
}

// visit asks for one page. last has the newest certificates of that node.
func (l *pageLoad) visit(node int, domain string, last map[string]*x509.Certificate) {
	began, name := time.Now(), fmt.Sprint(node)
	cert, err := l.ca.Page(node, domain)

	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case began.Before(l.upSince[name]) || slices.Contains(slices.Collect(maps.Values(l.down)), name):
		l.missed++
	case err != nil:
		l.violate(harness.PageFailed, "%s on node %d: %v", domain, node, err)
	case cert.NotBefore.Before(last[domain].NotBefore):
		l.violate(harness.OlderServed, "%s on node %d: of %s, after that of %s",
			domain, node, cert.NotBefore, last[domain].NotBefore)
	default:
		l.served++
		last[domain] = cert
		l.see(domain, cert)
	}
}

// see notes a certificate. Once one is served, another may come ahead of time only after a fault, from an order that
// had begun before.
func (l *pageLoad) see(domain string, cert *x509.Certificate) {
	all := l.seen[domain]
	if slices.ContainsFunc(all, func(s seenCertificate) bool { return s.Equal(cert) }) {
		return
	}
	for _, s := range all {
		due := s.NotBefore.Add(certificateLife*2/3 - 2*time.Second) // their times are in whole seconds
		calm := l.faults == 0 && l.calmSince.Before(s.NotBefore.Add(-orderWithin))
		if cert.NotBefore.Before(due) && (calm || cert.NotBefore.After(s.first.Add(orderWithin))) {
			l.violate(harness.OrderedEarly, "%s at %s, after one at %s", domain, cert.NotBefore, s.NotBefore)
		}
	}
	l.seen[domain] = append(all, seenCertificate{cert, time.Now()})
}

func (l *pageLoad) violate(kind harness.Kind, format string, args ...any) {
	text := time.Now().Format("15:04:05.000 ") + fmt.Sprintf(format, args...)
	if len(l.found) < 20 { // a run that ends early has no report
		l.c.T.Logf("%s: %s", kind, text)
	}
	l.found = append(l.found, harness.Violation{Kind: kind, Text: text})
}

// finish waits until all nodes serve certificates that have not expired, and judges.
func (l *pageLoad) finish() []harness.Violation {
	t, renewals := l.c.T, 0
	l.stop()
	for _, domain := range pageDomains {
		for node := range l.c.Nodes {
			harness.Eventually(t, fmt.Sprintf("node %d has a valid certificate of %s", node, domain), func() bool {
				return time.Now().Before(l.ca.AwaitPage(node, domain).NotAfter)
			})
		}

		count := len(l.seen[domain]) - 1
		if renewals += count; count < int(time.Since(l.began)/(4*certificateLife)) {
			harness.Errorf(t, "%s was renewed only %d times", domain, count)
		}
	}
	t.Logf("%d pages over HTTPS, and %d requests to nodes that were down; %d renewals in %d orders",
		l.served, l.missed, renewals, l.ca.Orders())
	return l.found
}
