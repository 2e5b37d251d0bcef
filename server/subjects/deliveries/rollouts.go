package deliveries

import (
	"cmp"
	"context"
	"strings"

	"pogod/server/api"
	"pogod/server/call"
)

// Deployments is what the handlers need of survey.RemoteWorkers.
type Deployments interface {
	Rollout(ctx context.Context, release api.ReleaseName, queues []string) api.Rollout
}

// rollout says whether all remote workers run one release.
func (s *subject) rollout(c *call.Call) (api.Rollout, error) {
	var release, queues string
	err := cmp.Or(call.CheckParameters(c.Parameters(), []string{"release", "queues"}),
		c.ReadText("release", &release), c.ReadText("queues", &queues))
	if err != nil {
		return api.Rollout{}, err
	}
	if form, ok := api.ReleaseName(release).Check(); !ok || release == "" {
		return api.Rollout{}, call.BadRequest("release is required, and must be %s", form)
	}

	names := strings.FieldsFunc(queues, func(r rune) bool { return r == ',' || r == ' ' })
	return s.Deployments.Rollout(c.Ctx, api.ReleaseName(release), names), nil
}
