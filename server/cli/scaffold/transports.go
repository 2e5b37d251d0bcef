package scaffold

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"pogod/internal/parse"
	"pogod/server/cli/dotenv"
	"pogod/server/config"
)

const (
	scheme       = "pogod://"
	defaultQueue = "default"
	dsnVariable  = "MESSENGER_TRANSPORT_DSN"
)

// wrappers matches what stands before the inner DSN in one such as trace(...), as Settings::unwrap in the bundle does.
const wrappers = `^(?:[\w.+-]+\(\s*)*`

var (
	ourDSN     = regexp.MustCompile(wrappers + scheme + `([^)]*)`) // the group is what follows the scheme
	unknownDSN = regexp.MustCompile(wrappers + `[%$]`)
)

// queues are those of Messenger's transports.
//
// A worker refuses a queue that has no transport. So pogod.toml is written for the environment that the application
// is in, and names what another one needs.
type queues struct {
	served    []string
	parked    []string            // those of failure transports, in any environment
	elsewhere map[string][]string // what is served in each environment that differs
}

// use says which queue a transport has in one environment.
type use struct {
	transport, queue string
	parked           bool // it is a failure transport
}

// messengerQueues returns the queues as they will be after the edits, which it adds to the plan.
func (p *Plan) messengerQueues() queues {
	all := p.messengers()
	var failures []string
	for _, m := range all {
		failures = append(failures, m.failures...)
	}

	var q queues
	served := map[string][]string{}
	for _, m := range all {
		var parked []string
		served[m.environment], parked = p.queuesOf(m, failures)
		q.parked = append(q.parked, parked...)
	}
	slices.Sort(q.parked)
	q.parked = slices.Compact(q.parked)

	here := all[0]
	if !slices.ContainsFunc(all, func(m *messenger) bool { return len(served[m.environment]) > 0 }) {
		p.Edits = append(p.Edits, "give Messenger this transport, if it lacks it: async: '%env("+dsnVariable+")%'")
		p.switchVariable(here)
		q.served = p.withoutParked([]string{defaultQueue}, q.parked)
		return q
	}

	q.served = p.withoutParked(served[here.environment], q.parked)
	q.elsewhere = map[string][]string{}
	for _, m := range all[1:] {
		there := p.withoutParked(served[m.environment], q.parked)
		if !slices.Equal(slices.Sorted(slices.Values(there)), slices.Sorted(slices.Values(q.served))) {
			q.elsewhere[m.environment] = there
			p.note("The worker in pogod.toml is for APP_ENV=%s, and the transports differ. %s.",
				here.environment, needs(m.environment, there))
		}
	}
	return q
}

// messengers returns the configuration of the application's environment, and then those of the others but test.
func (p *Plan) messengers() []*messenger {
	here := p.readMessenger(p.appEnv)

	all := []*messenger{here}
	for _, environment := range here.environments() {
		if environment != here.environment && environment != "test" {
			all = append(all, p.readMessenger(environment))
		}
	}
	return all
}

// queuesOf returns the queues for the worker of one environment, and those of its failure transports.
func (p *Plan) queuesOf(m *messenger, failures []string) (served, parked []string) {
	var ours []use
	for _, t := range m.transports {
		if strings.Contains(m.withParameters(t.DSN), dsnVariable+")") {
			p.switchVariable(m)
		}

		if queue := t.queue(m); isPlainName(queue) { // pogod:check names the others
			ours = append(ours, use{transport: t.Name, queue: queue, parked: slices.Contains(failures, t.Name)})
		}
	}
	p.separate(ours)

	for _, u := range ours {
		if u.parked {
			parked = append(parked, u.queue)
		} else {
			served = append(served, u.queue)
		}
	}
	return served, parked
}

// isPlainName is false for a name that pogod refuses, or that has something unresolved in it.
func isPlainName(queue string) bool {
	return parse.CheckName(queue) == nil && !strings.ContainsAny(queue, "%$&@,")
}

// separate plans the edits that give each transport a queue of its own, and takes them as made. Transports of AMQP
// often share one DSN and differ only in options that pogod ignores, and the worker would refuse them.
func (p *Plan) separate(all []use) {
	taken := map[string]bool{}
	keepers := map[string]use{} // the first of each queue, but a failure transport gives way
	for _, u := range all {
		if !taken[u.queue] || (keepers[u.queue].parked && !u.parked) {
			keepers[u.queue] = u
		}
		taken[u.queue] = true
	}

	for i, u := range all {
		keeper := keepers[u.queue]
		if u == keeper {
			continue
		}

		own := u.transport
		for n := 2; taken[own] || !isPlainName(own); n++ {
			own = fmt.Sprintf("queue_%d", n)
		}
		taken[own] = true
		all[i].queue = own
		p.edit(fmt.Sprintf("set the option queue_name of the transport %q to %q: it shares a queue with %q",
			u.transport, own, keeper.transport))
	}
}

// switchVariable plans the edit that points dsnVariable at pogod, if it is needed, and takes it as made.
func (p *Plan) switchVariable(m *messenger) {
	if ourDSN.MatchString(m.variable(dsnVariable)) {
		return
	}

	p.leavesTransport, m.isSwitched = true, true
	where := cmp.Or(m.variables.FileOf(dsnVariable), ".env")
	if _, isGiven := os.LookupEnv(dsnVariable); isGiven {
		where = "the environment"
	}
	p.edit("set in " + where + ": " + dsnVariable + "=" + scheme + defaultQueue)
	if p.Has(dotenv.DumpFile) {
		p.note(`After a change of a .env file, run "composer dump-env" again: Symfony reads only %s.`, dotenv.DumpFile)
	}
}

func (p *Plan) withoutParked(served, parked []string) (rest []string) {
	for _, queue := range served {
		if slices.Contains(parked, queue) {
			p.note("A failure transport shares the queue %q, so no worker may take it. "+
				`Give it the DSN pogod://failed, remove pogod.toml, and run "pogod init" again.`, queue)
		} else {
			rest = append(rest, queue)
		}
	}
	return rest
}

// edit asks for a change once, though several environments may need it.
func (p *Plan) edit(text string) {
	if !slices.Contains(p.Edits, text) {
		p.Edits = append(p.Edits, text)
	}
}

// note says a thing once, though several environments may give cause for it.
func (p *Plan) note(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(p.Notes, text) {
		p.Notes = append(p.Notes, text)
	}
}

// needs says how the worker differs in an environment.
func needs(environment string, served []string) string {
	if len(served) == 0 {
		return fmt.Sprintf("In %q, remove the worker", environment)
	}
	return fmt.Sprintf("In %q, the worker needs queues = %s", environment, config.TOML(served))
}

// queue returns the queue as the bundle chooses it, or "" if the transport is not pogod's. What cannot be resolved
// stays in the result.
func (t *transport) queue(m *messenger) string {
	dsn := strings.TrimSpace(m.resolve(t.DSN))
	ours := ourDSN.FindStringSubmatch(dsn)
	switch {
	case unknownDSN.MatchString(dsn):
		return dsn
	case ours == nil:
		return ""
	}

	name, options, _ := strings.Cut(ours[1], "?")
	query, err := url.ParseQuery(options)
	if err != nil { // it has a parameter of the container
		return ours[1]
	}
	return m.resolve(cmp.Or(query.Get("queue_name"), t.Options.QueueName, query.Get("stream"), t.Options.Stream,
		strings.TrimRight(name, "/"), defaultQueue))
}
