package main

import (
	"strconv"

	"pogod/bench/slownet/relay"
)

// advertise returns the address at which the other nodes reach a node.
func (o *options) advertise(listen string) (string, error) {
	if o.network == nil {
		return listen, nil
	}
	return o.network.Add(listen)
}

// checkNetwork fails if the nodes bypass the delay. It returns the round trip in microseconds, or 0 without a delay.
func (o *options) checkNetwork(nodes []node) (float64, error) {
	if o.network == nil || len(nodes) == 1 {
		return 0, nil
	}

	var pids []string
	for _, n := range nodes {
		pids = append(pids, strconv.Itoa(n.pid))
	}
	if err := relay.Check(pids); err != nil {
		return 0, err
	}

	took, err := o.network.Probe()
	return float64(took.Microseconds()), err
}
