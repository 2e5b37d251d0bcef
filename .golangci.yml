# golangci-lint v2. `make lint` runs it with the build tags of PHP and of all stages.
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
    - ineffassign
    - nolintlint
    - revive
    - staticcheck
    - unused
    - usetesting
  settings:
    # The floors of docs/architecture.md, from the ground up. Each imports itself and those below it, in its tests too.
    depguard:
      rules:
        internal:
          list-mode: lax
          files: ["${config-path}/internal/**"]
          deny: &upward [{ pkg: pogod, desc: "imports point down, see docs/architecture.md" }]
          allow: [pogod/internal]
        storage:
          list-mode: lax
          files: ["${config-path}/storage/**"]
          deny: *upward
          allow: [pogod/storage, pogod/internal]
        queue:
          list-mode: lax
          files: ["${config-path}/queue/**"]
          deny: *upward
          allow: [pogod/queue, pogod/storage, pogod/internal]
        # What every replica applies. Its subfolders are not replicated, except internal.
        deterministic:
          list-mode: strict
          files: ["${config-path}/queue/*.go", "!$test"]
          allow:
            [bytes$, cmp$, crypto/sha256$, encoding/binary$, encoding/hex$, encoding/json/jsontext$, errors$, fmt$, iter$,
             maps$, math$, regexp$, slices$, strconv$, strings$, sync$, sync/atomic$, time$, unicode,
             pogod/internal/command$, pogod/internal/cut$, pogod/internal/tagged$, pogod/internal/parse$,
             pogod/queue/reason$, pogod/storage$, pogod/queue/internal]
        # Its parts share buckets, quotas, rates and the timeline. They know no other part, and only it knows them.
        queue-parts:
          list-mode: strict
          files: ["${config-path}/queue/internal/**", "!$test", "!**/bucketstest/**"]
          allow:
            [bytes$, cmp$, encoding/binary$, errors$, fmt$, math$, slices$, strings$, time$, pogod/internal/command$,
             pogod/internal/cut$, pogod/internal/tagged$, pogod/internal/parse$, pogod/storage$,
             pogod/queue/internal/buckets$, pogod/queue/internal/entry$, pogod/queue/internal/quota$,
             pogod/queue/internal/rate$, pogod/queue/internal/timeline$]
        queue-callers:
          list-mode: lax
          files: ["${config-path}/queue/*/**", "!${config-path}/queue/internal/**"]
          deny: [{ pkg: pogod/queue/internal, desc: "read the state through queue.Reader" }]
        cron:
          list-mode: lax
          files: ["${config-path}/cron/**"]
          deny: *upward
          allow: [pogod/cron, pogod/storage, pogod/internal]
        kv:
          list-mode: lax
          files: ["${config-path}/kv/**"]
          deny: *upward
          allow: [pogod/kv, pogod/storage, pogod/internal]
        vault:
          list-mode: lax
          files: ["${config-path}/vault/**"]
          deny: *upward
          allow: [pogod/vault, pogod/storage, pogod/internal]
        wshub:
          list-mode: lax
          files: ["${config-path}/wshub/**"]
          deny: *upward
          allow: [pogod/wshub, pogod/queue, pogod/cron, pogod/kv, pogod/vault, pogod/storage, pogod/internal]
        hub:
          list-mode: lax
          files: ["${config-path}/wshub/*.go"]
          deny: [{ pkg: pogod/wshub/mesh, desc: "the hub of one node does not know the mesh" }]
        raftfsm:
          list-mode: lax
          files: ["${config-path}/raftfsm/**"]
          deny: *upward
          allow: [pogod/raftfsm, pogod/wshub, pogod/queue, pogod/cron, pogod/kv, pogod/vault, pogod/storage, pogod/internal]
        workers:
          list-mode: lax
          files: ["${config-path}/workers/**"]
          deny: *upward
          allow: [pogod/workers, pogod/raftfsm, pogod/wshub, pogod/queue, pogod/cron, pogod/kv, pogod/vault, pogod/storage, pogod/internal]
        phpext:
          list-mode: lax
          files: ["${config-path}/phpext/**"]
          deny: *upward
          allow: [pogod/phpext, pogod/workers, pogod/raftfsm, pogod/wshub, pogod/queue, pogod/cron, pogod/kv, pogod/vault, pogod/storage, pogod/internal]
        server:
          list-mode: lax
          files: ["${config-path}/server/**"]
          deny: [{ pkg: pogod/phpext, desc: "PHP runs in the PHP hosts, not in the node" }]
          allow: [pogod/phpext/functions, pogod/phpext/relay]
        contract:
          list-mode: lax
          files: ["${config-path}/server/**", "!${config-path}/server/{admin,node}/**", "!$test"]
          deny: [{ pkg: pogod/server/admin, desc: "import the contract, server/api, and not the HTTP server" }]
        # The folders of server/, from the top: none is imported by those below it. Tests may put a node together.
        subject:
          list-mode: lax
          files: ["${config-path}/**", "!${config-path}/server/node/**", "!$test"]
          deny: [{ pkg: pogod/server/subjects/, desc: "only server/node imports a subject" }]
        commands:
          list-mode: lax
          files: ["${config-path}/server/**", "!${config-path}/server/{cli,work}/**", "!$test"]
          deny: [{ pkg: pogod/server/cli }, { pkg: pogod/server/work }]
        server-doctor:
          list-mode: lax
          files: ["${config-path}/server/{subjects,status,notices,call,metrics,survey,api,history,web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/node }, { pkg: pogod/server/doctor }]
        server-status:
          list-mode: lax
          files: ["${config-path}/server/{subjects,call,metrics,survey,api,history,web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/status }, { pkg: pogod/server/notices }]
        server-notices:
          list-mode: lax
          files: ["${config-path}/server/notices/**", "!$test"]
          deny: [{ pkg: pogod/server/status }]
        server-subjects:
          list-mode: lax
          files: ["${config-path}/server/{survey,api,history,web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/subjects }, { pkg: pogod/server/call }, { pkg: pogod/server/metrics }]
        server-call:
          list-mode: lax
          files: ["${config-path}/server/{call,metrics}/**", "!$test"]
          deny: [{ pkg: pogod/server/subjects }]
        server-survey:
          list-mode: lax
          files: ["${config-path}/server/{api,history,web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/survey }]
        server-api:
          list-mode: lax
          files: ["${config-path}/server/{history,web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/api }]
        server-history:
          list-mode: lax
          files: ["${config-path}/server/{web,config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/history }]
        server-web:
          list-mode: lax
          files: ["${config-path}/server/{config,cluster}/**", "!$test"]
          deny: [{ pkg: pogod/server/web }]
          allow: [pogod/server/web/rules]
        server-config:
          list-mode: lax
          files: ["${config-path}/server/cluster/**", "!$test"]
          deny: [{ pkg: pogod/server/config }]
        node:
          list-mode: lax
          files: ["${config-path}/*/**", "!${config-path}/server/node/**"]
          deny: [{ pkg: pogod/server/node$, desc: "only main starts a node" }]
        frankenphp:
          list-mode: lax
          files: ["**/*.go", "!${config-path}/phpext/**", "!${config-path}/bench/web/**"] # which measures it alone too
          deny: [{ pkg: github.com/dunglas/frankenphp, desc: "PHP is in phpext alone" }]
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
        - pattern: ^sync\.(Mutex|RWMutex|Cond|WaitGroup|Once.*)$
          msg: the queue's state machine waits for nothing; see queue/doc.go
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
      - path-except: ^(queue|cron|kv|vault|storage|raftfsm)/
        linters: [forbidigo]
      - path-except: ^queue/[^/]+\.go$
        linters: [forbidigo]
        text: waits for nothing
      - path: _test\.go$
        linters: [forbidigo]
      # A test that cannot close or remove a file says so where it matters.
      - path: _test\.go$|^cluster_test/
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
