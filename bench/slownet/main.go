// Command slownet offers package relay to benchmarks in other languages. Its argument is the round trip.
//
//	slownet 500us
//
// It answers each line of its input with one line, until the input ends or a request fails:
//
//	add ADDRESS     the address of a new relay to ADDRESS
//	probe           the measured round trip, in microseconds
//	check PID...    "ok", if these processes have no direct connection
package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"pogod/bench/slownet/relay"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "slownet:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 1 {
		return errors.New("usage: slownet ROUND-TRIP")
	}
	roundTrip, err := time.ParseDuration(args[0])
	if err != nil {
		return err
	}
	network, err := relay.New(roundTrip)
	if err != nil {
		return err
	}

	requests := bufio.NewScanner(os.Stdin)
	for requests.Scan() {
		line, err := answer(network, requests.Text())
		if err != nil {
			return err
		}
		fmt.Println(line)
	}
	return requests.Err()
}

func answer(network *relay.Network, request string) (string, error) {
	switch verb, rest, _ := strings.Cut(request, " "); verb {
	case "add":
		return network.Add(rest)
	case "probe":
		took, err := network.Probe()
		return fmt.Sprint(took.Microseconds()), err
	case "check":
		return "ok", relay.Check(strings.Fields(rest))
	}
	return "", fmt.Errorf("no request %q: there are add, probe and check", request)
}
