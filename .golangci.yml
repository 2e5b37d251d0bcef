# golangci-lint v2. `make lint` runs it twice: without build tags, and with those of the build with PHP.
version: "2"

run:
  # Two at once wait for each other instead of failing.
  allow-serial-runners: true

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - govet
    - nolintlint
    - revive
    - staticcheck
    - usetesting
  settings:
    # The layers of docs/architecture.md: imports point downward, and never sideways within L1 or L3. The rules of L0
    # to L2 refuse all of the module but what they list, so a new package finds its place here before it is imported.
    depguard:
      rules:
        frankenphp:
          list-mode: lax
          files: ["**/*.go", "!${config-path}/phpext/**"]
          deny:
            - { pkg: github.com/dunglas/frankenphp, desc: "PHP is in phpext alone" }
        # L0. internal/tagged, the encoding of fields, is below the codecs; internal/datadir is the locked directory.
        l0-leaves:
          list-mode: lax
          files:
            - "${config-path}/internal/children/**"
            - "${config-path}/internal/clock/**"
            - "${config-path}/server/config/**"
            - "${config-path}/internal/datadir/**"
            - "${config-path}/internal/forwarded/**"
            - "${config-path}/internal/handover/**"
            - "${config-path}/internal/phpini/**"
            - "${config-path}/server/phpwatch/**"
            - "${config-path}/server/programs/**"
            - "${config-path}/server/stranger/**"
            - "${config-path}/server/systemd/**"
            - "${config-path}/internal/tagged/**"
            - "${config-path}/internal/textfile/**"
            - "${config-path}/internal/typed/**"
            - "${config-path}/internal/wake/**"
            - "${config-path}/cron/slots/**"
          deny:
            - { pkg: pogod, desc: "an L0 package imports none of ours but those that read what a configuration says" }
          allow:
            - pogod/cron/slots
            - pogod/internal/phpini
            - pogod/internal/textfile
            - pogod/internal/typed
        l0-codecs:
          list-mode: lax
          files: ["${config-path}/internal/command/**", "${config-path}/internal/link/**"]
          deny:
            - { pkg: pogod, desc: "an L0 package imports none of ours but internal/tagged" }
          allow:
            - pogod/internal/phpini
            - pogod/internal/tagged
        l0-certificate:
          list-mode: lax
          files: ["${config-path}/internal/certificate/**"]
          deny:
            - { pkg: pogod, desc: "an L0 package imports none of ours" }
          allow:
            - pogod/internal/certificate/certtest
            - pogod/internal/textfile
        l0-storage:
          list-mode: lax
          files: ["${config-path}/storage/**"]
          deny:
            - { pkg: pogod, desc: "storage imports none of ours but internal/clock" }
          allow:
            - pogod/internal/clock
        l1-queue:
          list-mode: lax
          files: ["${config-path}/queue/**"]
          deny:
            - { pkg: pogod, desc: "queue (L1) imports L0 alone" }
          allow:
            - pogod/queue
            - pogod/storage
            - pogod/internal/clock
            - pogod/internal/command
            - pogod/server/config
            - pogod/internal/link
            - pogod/internal/tagged
        l1-cron:
          list-mode: lax
          files: ["${config-path}/cron/**"]
          deny:
            - { pkg: pogod, desc: "cron (L1) imports L0 alone" }
          allow:
            - pogod/cron
            - pogod/storage
            - pogod/internal/clock
            - pogod/internal/command
            - pogod/server/config
            - pogod/internal/link
            - pogod/internal/tagged
            - pogod/internal/typed
        l2-raftfsm:
          list-mode: lax
          files: ["${config-path}/raftfsm/**"]
          deny:
            - { pkg: pogod, desc: "raftfsm (L2) imports L0 and L1 alone" }
          allow:
            - pogod/raftfsm
            - pogod/queue
            - pogod/cron
            - pogod/storage
            - pogod/internal/clock
            - pogod/internal/command
            - pogod/server/config
            - pogod/internal/datadir
            - pogod/internal/link
            - pogod/internal/tagged
            - pogod/internal/wake
        l3-workers:
          list-mode: lax
          files: ["${config-path}/workers/**"]
          deny: &not-in-l3
            - { pkg: pogod/wshub, desc: "L3 packages do not import each other" }
            - { pkg: pogod/workers, desc: "L3 packages do not import each other" }
            - { pkg: pogod/server/cluster, desc: "L3 packages do not import each other" }
            - { pkg: pogod/server/admin, desc: "L3 packages do not import each other" }
            - { pkg: pogod/server/migrate, desc: "L3 packages do not import each other" }
            - { pkg: pogod/server/cli, desc: "L3 is below server/cli" }
            - { pkg: pogod/phpext, desc: "L3 is below phpext" }
          allow:
            - pogod/workers
        l3-wshub:
          list-mode: lax
          files: ["${config-path}/wshub/**"]
          deny: *not-in-l3
          allow:
            - pogod/wshub
        l3-cluster:
          list-mode: lax
          files: ["${config-path}/server/cluster/**"]
          deny: *not-in-l3
          allow:
            - pogod/server/cluster
            - pogod/server/cluster/identity
        l3-admin:
          list-mode: lax
          files: ["${config-path}/server/admin/**"]
          deny: *not-in-l3
          allow:
            - pogod/server/admin
        l3-migrate:
          list-mode: lax
          files: ["${config-path}/server/migrate/**"]
          deny: *not-in-l3
        l4-node:
          list-mode: lax
          files: ["${config-path}/internal/**", "${config-path}/phpext/**", "!${config-path}/server/node/**"]
          deny:
            - { pkg: pogod/server/node, desc: "main alone starts a node" }
        l4-node-own:
          list-mode: lax
          files: ["${config-path}/server/node/**"]
          deny:
            - { pkg: pogod/server/cli, desc: "main joins the commands and the node" }
            - { pkg: pogod/phpext, desc: "PHP runs in the PHP hosts; phpext/api, without the tag, says what its functions mean" }
          allow:
            - pogod/phpext/api
        l4-phpext:
          list-mode: lax
          files: ["${config-path}/phpext/**"]
          deny:
            - { pkg: pogod/server/cli, desc: "main wires phpext and server/cli; they do not import each other" }
        l4-cli:
          list-mode: lax
          files: ["${config-path}/server/cli/**"]
          deny:
            - { pkg: pogod/phpext, desc: "main wires phpext and server/cli; they do not import each other" }
    errcheck:
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|Tick|NewTicker|NewTimer)$
          msg: use internal/clock; a state machine learns the time from the log
        - pattern: ^rand\..*
          pkg: ^math/rand(/v2)?$
          msg: no randomness here; ids, leases and jitter come from the state's counter
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      enable-default-rules: false
      rules:
        - name: exported
        - name: package-comments
    staticcheck:
      # All checks but the default exceptions and the quick fixes (QF), which are an editor's suggestions.
      checks: [all, -QF*, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022]
    usetesting:
      # Off: it also asks for t.Context() in clean-up functions, where that context has already ended.
      context-background: false
      context-todo: false
      os-chdir: true
      os-create-temp: true
      # Off: the path of t.TempDir() is too long for a unix socket.
      os-mkdir-temp: false
      os-setenv: true
  exclusions:
    rules:
      # The clock rule is for the packages whose behaviour must not depend on when they run.
      - path-except: ^(queue|cron|storage|raftfsm)/
        linters: [forbidigo]
      - path: _test\.go$
        linters: [forbidigo]
      # Tests of every layer use internal/pinned, which imports nothing of ours.
      - path: _test\.go$
        linters: [depguard]
        text: pogod/internal/pinned
      # A test that cannot close or remove a file says so where it matters.
      - path: _test\.go$
        linters: [errcheck]
        text: (Close|Remove|RemoveAll)` is not checked

formatters:
  enable:
    - gofumpt
  settings:
    gofumpt:
      module-path: pogod

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false
