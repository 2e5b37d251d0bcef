package node

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/web/rules"
)

func TestAStartNamesOnlySoManyHtaccessFiles(t *testing.T) {
	t.Parallel()
	w := &config.Web{Root: t.TempDir(), Index: "index.php", Scripts: []string{"admin.php"}, ScriptsChosen: true}
	for i := range maxAuditLines + 2 {
		dir := filepath.Join(w.Root, fmt.Sprint(i))
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, ".htaccess"), []byte("Require user ann"), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	var log strings.Builder
	auditPages(t.Context(), w, slog.New(slog.NewTextHandler(&log, nil)))
	got := log.String()
	if strings.Count(got, ".htaccess:1 keeps") != maxAuditLines || !strings.Contains(got, "warnings=2") ||
		!strings.Contains(got, "admin.php") {
		t.Error(got)
	}
}

func TestAStartNamesAnUnusableFileOfUsers(t *testing.T) {
	t.Parallel()
	users := filepath.Join(t.TempDir(), "users")
	if err := os.WriteFile(users, []byte("ann:rqXexS6ZhobKA\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	w := &config.Web{Root: t.TempDir(), Index: "index.php", Rules: []rules.Rule{{Auth: users}, {Auth: users}}}

	var log strings.Builder
	auditPages(t.Context(), w, slog.New(slog.NewTextHandler(&log, nil)))
	if strings.Count(log.String(), "users:1 is not a user and a hash") != 1 {
		t.Error(log.String())
	}
}
