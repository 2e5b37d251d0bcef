package node

import (
	"context"
	"log/slog"
	"slices"

	"pogod/server/config"
	"pogod/server/web/audit"
)

// maxAuditLines is how many gaps of .htaccess files a start names in the log.
const maxAuditLines = 10

// auditPages logs where [web] does not fit the files under its root. It may take seconds, so the start
// does not wait.
func auditPages(ctx context.Context, w *config.Web, log *slog.Logger) {
	report := audit.Pages(ctx, w)
	named := min(len(report.Htaccess), maxAuditLines)
	for _, warning := range slices.Concat(audit.Users(w), report.Scripts, report.Htaccess[:named]) {
		log.Warn(warning.Text + "; " + warning.Advice)
	}
	if more := len(report.Htaccess) - named; more > 0 {
		log.Warn(`.htaccess files deny more that is open; "pogod doctor" lists it`, "warnings", more)
	}
}
