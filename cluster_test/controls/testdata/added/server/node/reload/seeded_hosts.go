package reload

import (
	"errors"
	"slices"

	"pogod/server/config"
)

// seededHosts stands in for PHP hosts that do not start, in a build for tests that has no PHP: the hosts of a
// configuration fail if it has a worker named "fails-to-start".
func seededHosts(cfg *config.Config) error {
	if slices.ContainsFunc(cfg.Workers, func(w config.Worker) bool { return w.Name == "fails-to-start" }) {
		return errors.New("the worker fails-to-start did not start")
	}
	return nil
}
