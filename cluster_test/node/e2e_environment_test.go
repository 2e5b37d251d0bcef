//go:build php

package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/workers/hosts"
)

// seenVariables prints pogod's variables as getenv() has them, and then as $_SERVER does. Frameworks read both.
// It leaves out the two that the node sets itself.
const seenVariables = `<?php
foreach ([getenv(), $_SERVER] as $variables) {
    ksort($variables);
    echo '(';
    foreach (preg_grep('/^POGOD_(?!SOCKET$|RUN_ADMIN$)/', array_keys($variables)) as $name) {
        echo "$name=$variables[$name];";
    }
    echo ')';
}
echo "\n";
`

func TestE2EChildrenGetThePackagesSettings(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, code := range map[string]string{
		"seen.php":         seenVariables,
		"public/index.php": seenVariables,
		"loop.php":         `<?php while (frankenphp_handle_request(function () { require __DIR__ . '/seen.php'; }));`,
		"daemon.php":       `<?php require __DIR__ . '/seen.php'; sleep(900);`,
	} {
		harness.WriteFile(t, filepath.Join(app, name), []byte(code))
	}

	var settings []string
	for i, name := range hosts.PackageSettings {
		settings = append(settings, fmt.Sprintf("%s=value,%d", name, i))
	}
	want := strings.Repeat("("+strings.Join(settings, ";")+";)", 2)

	s := newSite(t, app, "[[worker]]\nscript = 'loop.php'\nprocesses = 1\n"+
		"[[daemon]]\nname = 'seen'\ncommand = 'php daemon.php'\n"+
		harness.Schedule("script", harness.ByHand+"script = 'seen.php'")+
		harness.Schedule("command", harness.ByHand+"command = 'php seen.php'")+
		harness.Schedule("worker", harness.ByHand+"worker = 'loop.php'"))
	s.Env = append(settings, "POGOD_URL=http://"+harness.FreeAddress(t), "POGOD_TOKEN=secret",
		"POGOD_TOKEN_FILE=token", "POGOD_ADMIN_CA=ca.pem", "POGOD_LOG_LEVEL=info", "POGOD_OUTBOX_PASSWORD=secret")
	s.serve(t)
	ofNode := s.Env
	s.Env = nil // the commands would ask at that URL

	seen := map[string]string{}
	_, seen["a page"] = s.page(t, "/")
	s.Post(t, "default", "{}")
	seen["a job"] = s.Logged(t, ")(", "queue=default")
	seen["a daemon"] = s.Logged(t, ")(", "daemon=seen")
	for _, name := range []string{"script", "command", "worker"} {
		seen["a scheduled "+name] = runNow(t, s.Node, name).Output
	}

	s.Stop()
	s.Env = append(ofNode, "POGOD_WEB_WORKER=loop.php")
	s.serve(t)
	_, seen["a page in worker mode"] = s.page(t, "/")

	for who, got := range seen {
		if !strings.Contains(got, want) {
			t.Errorf("%s sees\n%s\nwant\n%s", who, got, want)
		}
	}
	if log := s.log(t); strings.Contains(log, "has no effect") {
		t.Errorf("the node takes a setting for one of its keys:\n%s", log)
	}
}
