//go:build php

package faults_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate/certtest"
	"pogod/server/api"
)

// Each script fails or hangs while a file of that name is beside it.
var troubledScripts = map[string]string{
	"public/index.php": `<?php
		for (; file_exists(__DIR__ . '/../hang'); clearstatcache()) usleep(50_000);
		http_response_code(file_exists(__DIR__ . '/../fail') ? 500 : 200);`,
	"worker.php": `<?php
		$isSound = fn () => !file_exists(__DIR__ . '/' . getenv('BROKEN_BY'));
		$isSound() || throw new LogicException('it is broken');
		while (frankenphp_handle_request(function ($message) {
			for (; file_exists(__DIR__ . '/hang'); clearstatcache()) usleep(50_000);
			pogo_queue_ack('held', json_decode($message)->id);
		}));`,
}

func TestEachTroubleOfPHPHasOneVerdict(t *testing.T) {
	t.Parallel()
	sites := map[*harness.Node]string{}
	j := newJudged(t, endsSoon+"page_failures = 4\nfailures_within = '10s'\n", func(n *harness.Node) {
		app := filepath.Join(n.Home, "app")
		harness.Check(t, os.MkdirAll(filepath.Join(app, "public"), 0o700))
		for name, text := range troubledScripts {
			harness.WriteFile(t, filepath.Join(app, name), []byte(text))
		}
		certtest.IssueUntil(t, time.Now().Add(1000*time.Hour), 1, app+"/cert", app+"/key")

		n.Bin, n.NoScripts, sites[n] = harness.PHPBuild(t), true, harness.FreeAddress(t)
		n.PHP += fmt.Sprintf(`
			[php]
			app = %[1]q
			[web]
			listen = %[2]q
			processes = 1
			max_processes = 1
			[websocket]
			listen = '127.0.0.1:0'
			tls = { cert = '%[1]s/cert', key = '%[1]s/key' }
			[[worker]]
			name = 'w'
			script = 'worker.php'
			queues = ['held']
			processes = 1
			max_processes = 4
			env = { BROKEN_BY = 'w' }
			[[pool]]
			script = 'worker.php'
			processes = 1
			env = { BROKEN_BY = 'p' }
		`, app, sites[n])
	})
	n, other := j.Nodes[0], j.Nodes[1]

	set := func(at *harness.Node, flag string) { harness.WriteFile(t, filepath.Join(at.Home, "app", flag), nil) }
	unset := func(at *harness.Node, flag string) func() {
		return func() { harness.Check(t, os.Remove(filepath.Join(at.Home, "app", flag))) }
	}
	visit := func(at *harness.Node) {
		if answer, err := http.Get("http://" + sites[at] + "/"); err == nil {
			_ = answer.Body.Close()
		}
	}
	hang := func(at *harness.Node) func() {
		return func() {
			set(at, "hang")
			go visit(at)
			go visit(at)
		}
	}
	fail := func(pages int) func() {
		return func() {
			set(n, "fail")
			for range pages {
				visit(n)
			}
			unset(n, "fail")()
		}
	}
	restartBrokenBy := func(flag string) func() {
		return func() {
			n.Stop()
			set(n, flag)
			n.Start()
			harness.Eventually(t, "it answers", func() bool {
				doc, err := n.Document(t.Context(), "")
				return err == nil && len(doc.Queues) > 0
			})
		}
	}
	issue := func(lasts time.Duration) func() {
		return func() { certtest.IssueUntil(t, time.Now().Add(lasts), 2, n.Home+"/app/cert", n.Home+"/app/key") }
	}
	reload := func() { n.Run("php", "reload") }

	j.meet(n, []verdictCase{
		{"pages_hang", api.Broken, true, hang(n), unset(n, "hang")},
		{"elsewhere pages_hang", api.Broken, true, hang(other), unset(other, "hang")},
		{"pages_failed", api.Warning, false, fail(1), reload},
		{"page_failures", api.Warning, true, fail(4), reload},
		{"certificate_ends", api.Warning, false, issue(10 * time.Minute), issue(1000 * time.Hour)},
		{
			"reload_failed", api.Warning, false,
			func() { set(n, "w"); n.Refused("php", "reload") }, func() { unset(n, "w")(); reload() },
		},
		{"worker_script", api.Broken, true, restartBrokenBy("w"), unset(n, "w")},
		{"pool_script", api.Broken, true, restartBrokenBy("p"), unset(n, "p")},
		{
			"host_held", api.Warning, false,
			func() {
				j.Whole()
				set(n, "w") // for its further processes
				for _, at := range j.Nodes {
					set(at, "hang")
				}
				for range 20 {
					n.Run("queue", "push", "held", "x")
				}
			},
			func() { unset(n, "w")(); unset(n, "hang")() },
		},
	})
}
