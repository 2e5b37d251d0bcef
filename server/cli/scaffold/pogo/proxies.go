package pogo

import (
	"net/netip"
	"strings"
)

const privateRanges = "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 127.0.0.0/8 fd00::/8 ::1"

func (c *converter) servers(d directive) {
	for _, d := range d.Block {
		switch args := d.Args(); {
		case d.Name() != "trusted_proxies":
			c.unknown(d)
		case len(args) < 2 || args[0].Text != "static":
			c.open(d, "no proxy would be trusted: [web] trusted_proxies takes only a list of networks")
		case !c.set(c.Table("[web]"), "trusted_proxies", c.list(c.networks(d)), d):
			c.open(d, "no proxy would be trusted, because a node refuses one of these networks")
		}
	}
}

// networks returns those of trusted_proxies as a node takes them. Caddy reads 127.0.0.1/8 as 127.0.0.0/8.
func (c *converter) networks(d directive) (all []word) {
	for _, w := range d.Args()[1:] {
		w = withVariables(w)
		var networks []word
		for text := range strings.FieldsSeq(strings.ReplaceAll(byDefault(w), "private_ranges", privateRanges)) {
			if prefix, err := netip.ParsePrefix(text); err == nil {
				text = prefix.Masked().String()
			}
			networks = append(networks, word{Text: text})
		}

		switch {
		case !w.HasVariable():
		case networks == nil, len(networks) == 1 && networks[0].Text == byDefault(w):
			c.differs(d, "its variable must name one network. If there are more, list them in [web] trusted_proxies")
			networks = []word{w}
		default:
			c.differs(d, "the networks are those of its default, because a variable can name only one")
		}
		all = append(all, networks...)
	}
	return all
}
