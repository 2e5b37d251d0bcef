//go:build php

package node_test

import (
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// Like Inertia's command, the script starts a server that binds a port, and waits for it.
const serverStarter = `<?php
$server = '$port = stream_socket_server("tcp://$argv[1]") or exit(1);
    echo "bound in ", basename(getcwd()), "\n";
    sleep(900);';
echo 'pushed: ', json_decode(pogo_queue_push('default', getenv('POGO_DAEMON')))->code, "\n";
exit(proc_close(proc_open(['setsid', PHP_BINARY, '-r', $server, $argv[1]], [], $pipes)));
`

func TestE2EADaemonInPHP(t *testing.T) {
	t.Parallel()
	releases := t.TempDir()
	deploy := func(name string) {
		harness.WriteFile(t, filepath.Join(linkRelease(t, releases, name), "start.php"), []byte(serverStarter))
	}
	deploy("one")
	s := newSite(t, filepath.Join(releases, "current"),
		"[[daemon]]\nname = 'ssr'\ncommand = 'php start.php "+harness.FreeAddress(t)+"'\n")
	s.serve(t)
	s.Logged(t, "pushed: 1", "daemon=ssr")
	s.Logged(t, "bound in one")

	deploy("two")
	s.Run("php", "reload")
	s.Logged(t, "bound in two")
	if d := daemonOf(t, s.Node, "ssr"); d.Restarts != 0 {
		t.Errorf("%+v", d)
	}
}
