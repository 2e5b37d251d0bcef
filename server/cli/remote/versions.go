package remote

import (
	"context"
	"fmt"

	"pogod/internal/terminal"
	"pogod/server/api"
)

// WithVersions adds both versions to a node's refusal, if they differ. It returns any other error, and nil, as it is.
func WithVersions(ctx context.Context, node *Target, own string, err error) error {
	if StatusOf(err) == 0 {
		return err
	}
	status, statusErr := Fetch(ctx, node, To(api.GetStatus).Expecting("build"))
	if statusErr != nil || status.Build.Version == own {
		return err
	}
	return fmt.Errorf("%w (the node runs pogod %s, and this command is pogod %s)",
		err, terminal.Line(status.Build.Version), own)
}
