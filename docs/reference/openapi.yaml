openapi: 3.1.0
info:
  title: pogod
  version: '1'
  description: |
    The HTTP API of a pogod node. It is served in three places:

    - `[admin] socket`, where everybody has the role admin.
    - `[node] socket`, where everybody has the role app.
    - `[admin] listen`, where a token or a session gives the role. `pogod admin token` makes a token.

    An application may ask for one of its users, with the headers `Pogod-Role` (read or operate) and
    `Pogod-User` (percent-encoded UTF-8, cut after 128 bytes). The request then has exactly that role, and
    cannot reload, sign in or make links. This needs one of the sockets, or a token with at least that role.

    Each operation lists the roles that may use it (`x-roles`). `none` is a client without a token, while
    no token is configured; `/healthz`, `/readyz`, signing in and the dashboard's files never need one.
    The role app may send no filter: only `state`, `limit`, `cursor`, `queue` and `order` with GET, and `pretty`.
    It may name a lock or a key, and list locks by `prefix`.

    POST and DELETE need `Content-Type: application/json`, also without a body. On loopback and on the
    sockets, `Host` must be localhost or a loopback address. Unless the address is open, a proxy may send
    its own name for the dashboard and with a token or a session. HEAD works like GET. A body may have 4 KiB,
    that for a lock or a sweep 16 KiB, that for a value just over 6 MiB, and that of pushes or an event 24 MiB.
    Later versions may add members to any answer.
    `?pretty` indents a JSON answer. At `[admin] listen`, one of 12 KiB or more is compressed if the client
    accepts gzip. The `Sec-Fetch-Site` of a change must be `same-origin` or `none`. Without that header its
    `Origin`, if it has one, must be its `Host` or this machine.

    A read shows the state of the node that answers, with every change that this node has confirmed.
    Changes through other nodes may appear a moment later.

    Locks and values need feature level 2, and answer 503 below it. They answer as their PHP functions do:
    a condition that does not hold, such as a held lock, is the status 200 with `ok` false and the code "condition not
    met" (7).
    A name or a key has 1 to 1,024 bytes of UTF-8, an owner 1 to 256, and a value up to 1 MiB. A change takes
    no parameter but `pretty`.

    At `[admin] listen`, TLS is 1.2 or later. At most 512 connections without a valid token stay open,
    and they cannot block those with one: another closes the oldest from the address that has the most.
    After ten wrong tokens in a minute from one address (or IPv6 /64), more wrong ones are answered a
    second late and not logged. A valid token never waits. The log has an info line for each request
    for a change, with who asked, and never a token. Pushes, events, locks, values and outbox calls of the
    role app are debug lines. So are the outbox calls check, look, sweep and receipts of operators.

    At `[node] socket`, other users than the node's and root may have 1,024 connections together, or a
    quarter of the limit of open files if that is less. Eight of their native calls over 1 MiB are
    served at a time, and a connection that does not take its answer within 5 s is closed. A node that
    does not serve yet has no such socket.
servers:
  - {url: 'http://127.0.0.1:8082'}
security:
  - {token: []}
  - {}
tags:
  - {name: node}
  - {name: queues}
  - {name: events}
  - {name: schedules}
  - {name: locks}
  - {name: values}
  - {name: outboxes}
  - {name: certificates}
  - {name: cluster}
  - {name: session}
paths:
  /healthz:
    get:
      operationId: health
      summary: Check that the process lives
      tags: [node]
      x-roles: [none, app, read, operate, admin]
      security: []
      responses:
        '200':
          description: The answer.
          content:
            text/plain: {}
        default: {$ref: '#/components/responses/Problem'}
  /readyz:
    get:
      operationId: readiness
      summary: Check that the node serves
      description: It answers 503 while the node shuts down, knows no leader, lags behind it, has a failed
        disk, or its PHP is not up. Only a client with a role sees what PHP has printed.
      tags: [node]
      x-roles: [none, app, read, operate, admin]
      security: []
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ready'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /status:
    get:
      operationId: getStatus
      summary: Get the whole status
      description: Without a role, last_error and reload_error only say that there is an error.
      tags: [node]
      x-roles: [none, read, operate, admin]
      parameters:
        - name: consistent
          in: query
          description: Include every change that any node has confirmed.
          schema: {type: boolean, default: false}
        - name: hash
          in: query
          description: Add the hash of the replicated state. It needs the role read.
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      operationId: getMetrics
      summary: Get the metrics for Prometheus
      tags: [node]
      x-roles: [none, read, operate, admin]
      responses:
        '200':
          description: The answer.
          content:
            text/plain: {}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues:
    get:
      operationId: listQueues
      summary: List the queues
      tags: [queues]
      x-roles: [app, read, operate, admin]
      parameters:
        - name: order
          in: query
          description: configured is the order of pogo_queue_status. load puts those with the most jobs first.
          schema: {type: string, enum: [name, configured, load], default: name}
        - name: match
          in: query
          description: Only those whose names contain this, in any case. At most 256 bytes.
          schema: {type: string}
        - name: limit
          in: query
          description: The most queues on a page, which may be two seconds old. With 0 the list is whole and current.
          schema: {type: integer, minimum: 0, maximum: 1000, default: 0}
        - name: offset
          in: query
          description: How many queues to skip.
          schema: {type: integer, minimum: 0, default: 0}
        - name: queue
          in: query
          description: Only this queue. An unknown one has zeros.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueList'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: getQueue
      summary: Get one queue
      tags: [queues]
      x-roles: [app, read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeQueue
      summary: Remove an empty queue that no configuration declares
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Gone'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/pause:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: pauseQueue
      summary: Stop delivering jobs
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Pause'}
            example: {for: 30, group: acme}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Paused'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/resume:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: resumeQueue
      summary: Deliver jobs again
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Resume'}
            example: {group: acme}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Paused'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/limits:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: overrideLimits
      summary: Replace limits for a time
      description: It replaces any earlier override, and survives reloads.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Override'}
            example: {for: 3600, concurrency: 5, rate: 10/s}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: endOverride
      summary: Return to the configured limits
      description: It is no error if there is no override.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Queue'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/groups:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: listGroups
      summary: Get the largest groups
      description: The answer may be 1 s old, and up to 10 s if the queue has very many groups.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupList'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: listJobs
      summary: Get a page of the jobs in one state
      tags: [queues]
      x-roles: [app, read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/state'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobPage'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: pushJob
      summary: Push a job
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Push'}
            example: {payload: '{"to":"ada@example.org"}', delay: 1.5, tags: [welcome]}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteJobs
      summary: Delete all waiting jobs, or those that match
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/state'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/batch:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: pushJobs
      summary: Push several jobs in one commit, all or none
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PushMany'}
            example: {payloads: [a, b], priority: 5}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PushedMany'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/count:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: countJobs
      summary: Count what a deletion would delete
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/state'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}/output:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    get:
      operationId: getJobOutput
      summary: Get what a running job has printed so far
      description: Any node asks the one that runs the job. If there is nothing to show, `unavailable` says why.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobOutput'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}/stack:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    get:
      operationId: getJobStack
      summary: Get the PHP stack of a running job
      description: Any node asks the one that runs the job. If there is nothing to show, `unavailable` says why.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobStack'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    get:
      operationId: getJob
      summary: Get one job in any state, with its trail
      description: For the id of a job that was retried, the answer is the newest job, with its own id.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteJob
      summary: Delete a job, or ask a running one to stop
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}/rerun:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    post:
      operationId: rerunJob
      summary: Run a completed or stopped job again, as a new job
      description: It gets 409 if the payload was not kept whole, or another job has its unique key. An id that
        was retried gets 404 with newest_id, so a repeated request makes no second job. It needs feature level 3.
        The new job does all its steps again, and keeps only its signals.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done. The answer has the id of the new job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}/correct:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    post:
      operationId: correctJob
      summary: Retry a failed, completed or stopped job with a corrected payload
      description: The new job keeps the options. An id that was retried gets 404 with newest_id. It needs feature
        level 3, and cannot be done through an application.
      tags: [queues]
      x-roles: [admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Correction'}
            example: {payload: '{"to":"ada@example.org"}'}
      responses:
        '200':
          description: Done. The answer has the id of the new job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: listFailed
      summary: Get a page of failed jobs, the newest first
      tags: [queues]
      x-roles: [app, read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FailedPage'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: purgeFailed
      summary: Delete all failed jobs, or those that match
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed/reasons:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    get:
      operationId: listReasons
      summary: Count failed jobs by their reasons
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/name'}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FailedReasons'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed/retry:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: retryAllFailed
      summary: Retry all failed jobs, or those that match
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Retry'}
            example: {error: timed out, before: 3600}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed/{job}:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    delete:
      operationId: forgetFailed
      summary: Delete one failed job
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed/{job}/retry:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    post:
      operationId: retryFailed
      summary: Retry one failed job as a new job
      description: A job with steps keeps them, and goes on at the step that failed.
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/failed/{job}/restart:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    post:
      operationId: restartFailed
      summary: Retry one failed job from the start
      description: The new job does all its steps, sleeps and waits again. It keeps only its signals.
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/signals:
    parameters:
      - {$ref: '#/components/parameters/queue'}
    post:
      operationId: signalJob
      summary: Send a signal to a job, and wake the job if it waits for it
      description: The first signal of a name counts, so the request may be repeated. It gets 404 if the job is done or
        deleted, 409 with code 7 after the wait has timed out, and 413 if the job would keep more than 1,000 steps or
        1 MiB. It needs feature level 3.
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Signal'}
            example: {unique_key: 'order:1234', name: paid, value: {amount: 1250}}
      responses:
        '200':
          description: The job has the signal.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Signalled'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/apps/{app}/events:
    parameters:
      - {$ref: '#/components/parameters/app'}
    post:
      operationId: publishEvent
      summary: Publish an event to all its channels, or to none
      tags: [events]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Event'}
            example: {channels: [orders], event: shipped, data: '{"id":7}'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Published'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules:
    get:
      operationId: listSchedules
      summary: List the schedules
      tags: [schedules]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScheduleList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/next:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    get:
      operationId: listNextSlots
      summary: List the next slots
      tags: [schedules]
      x-roles: [read, operate, admin]
      parameters:
        - name: limit
          in: query
          description: How many slots.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 10}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NextSlots'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/history:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    get:
      operationId: listRuns
      summary: List the last runs, the newest first
      tags: [schedules]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScheduleHistory'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/run:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    post:
      operationId: runSchedule
      summary: Push the job of a schedule now
      tags: [schedules]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScheduleRun'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/backfill:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    post:
      operationId: backfillSchedule
      summary: Push a job for each slot in a past range
      tags: [schedules]
      x-roles: [operate, admin]
      parameters:
        - name: from
          in: query
          description: A time or a date. Without a zone it is in the schedule's.
          schema: {type: string}
          required: true
          example: '2025-01-01T00:00:00Z'
        - name: to
          in: query
          description: Likewise. A date includes all of its day.
          schema: {type: string}
          required: true
          example: '2025-01-02T00:00:00Z'
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backfilled'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/missed:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    get:
      operationId: listMissedSlots
      summary: List the slots that were missed last and have no job yet
      tags: [schedules]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MissedSlots'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/backfill-missed:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    post:
      operationId: backfillMissedSlots
      summary: Push a job for each missed slot in a range
      description: No slot gets a second job, so the request may be repeated. Missed slots before the range are given up.
      tags: [schedules]
      x-roles: [operate, admin]
      parameters:
        - name: from
          in: query
          description: A time or a date. Without a zone it is in the schedule's.
          schema: {type: string}
          required: true
          example: '2025-01-01T00:00:00Z'
        - name: to
          in: query
          description: Likewise. A date includes all of its day.
          schema: {type: string}
          required: true
          example: '2025-01-02T00:00:00Z'
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Backfilled'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/pause:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    post:
      operationId: pauseSchedule
      summary: Stop pushing jobs
      tags: [schedules]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SchedulePaused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/{schedule}/resume:
    parameters:
      - {$ref: '#/components/parameters/schedule'}
    post:
      operationId: resumeSchedule
      summary: Push jobs again
      tags: [schedules]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SchedulePaused'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/members:
    get:
      operationId: listMembers
      summary: List the members
      tags: [cluster]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Members'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/tokens:
    post:
      operationId: createJoinToken
      summary: Make a token that lets one node join
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - name: worker
          in: query
          description: The node never votes.
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/transfer:
    post:
      operationId: transferLeadership
      summary: Make another member the leader
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - name: node
          in: query
          description: Its id. By default the best follower.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Transferred'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/compare:
    post:
      operationId: compareStates
      summary: Compare the states of the members
      description: It answers when all members that are up have hashed their states. One that differs from a
        majority of the voters then repairs itself. It needs feature level 3.
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - name: trust
          in: query
          description: The id or the name of the voter whose state is right if no majority agrees.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: The status is 200 also if the states differ.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Comparison'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/leave:
    post:
      operationId: leaveCluster
      summary: Remove this node, or a dead one
      description: It always refuses to remove the last voter, or a voter without which no majority of the
        remaining ones is up.
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - name: node
          in: query
          description: The id of a dead member. By default the node that answers, which then exits.
          schema: {type: string}
        - name: force
          in: query
          description: Also remove a member that is up. Also let a voter remove itself while another is down,
            although one more failure would then stop the cluster.
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Left'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/clock:
    get:
      operationId: getClock
      summary: Get cluster time and the nodes' clocks
      tags: [cluster]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Clock'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/clock/reset:
    post:
      operationId: resetClock
      summary: Set cluster time back to the clocks
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClockReset'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/bench:
    get:
      operationId: readBench
      summary: Read the members' usage for pogod bench
      description: The list of nodes, but never from a cache.
      tags: [cluster]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createBenchQueue
      summary: Make a queue for pogod bench
      description: Removing this queue deletes its jobs too. Unused, it is removed in about a minute.
      tags: [cluster]
      x-roles: [admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BenchQueue'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cluster/backup:
    post:
      operationId: createBackup
      summary: Stream a backup
      description: If you save it yourself, check its length against Content-Length.
      tags: [cluster]
      x-roles: [admin]
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/octet-stream: {}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/php/reload:
    post:
      operationId: reloadPHP
      summary: Replace the PHP hosts
      description: It answers when the new hosts have taken over. If one does not start, it answers 503, and
        the old ones keep running.
      tags: [node]
      x-roles: [operate, admin]
      parameters:
        - name: node
          in: query
          description: The id of another member.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reloaded'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/config/reload:
    post:
      operationId: reloadConfig
      summary: Read the configuration again
      description: If the configuration is invalid, or a new PHP host does not start, it answers 422.
      tags: [node]
      x-roles: [operate, admin]
      parameters:
        - name: queues
          in: query
          description: This node's file defines all queues of the cluster.
          schema: {type: boolean, default: false}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reconfigured'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Unprocessable'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/session:
    get:
      operationId: whoAmI
      summary: Show the caller's name and role
      description: It needs no token. Without one the role is empty, unless the address is open. A wrong token, or a
        session that has ended, gets 401.
      tags: [session]
      x-roles: [none, app, read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Identity'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: signIn
      summary: Sign in with a token, or with the code of a link
      description: The session's secret is sent like a token, and gives at most the role operate. It works only at this
        node. It ends after 12 hours, when the node restarts, or when its token is removed or gets another role. A
        token has at most 256 sessions, and one more ends the oldest. A token of the role app cannot sign in.
      tags: [session]
      x-roles: [none, read, operate, admin]
      security: []
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignIn'}
            example: {token: pogod_example}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Session'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: signOut
      summary: End the caller's session
      description: With a token in place of a session's secret, nothing ends and signed_out is false.
      tags: [session]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignedOut'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/session/links:
    post:
      operationId: createSignInLink
      summary: Make a link that signs in once
      description: The link is the dashboard's URL, then `#/sign-in?code=CODE`. It works for 5 minutes, at this node, and
        its session has the name of its maker. A session cannot make links.
      tags: [session]
      x-roles: [read, operate, admin]
      parameters:
        - name: role
          in: query
          description: At most the caller's role. The default is the highest that the caller may give.
          schema: {type: string, enum: [read, operate]}
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Link'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs:
    get:
      operationId: searchJobs
      summary: Search the jobs of one queue or all
      description: One request searches for 50 to 100 ms, so a page may be short or empty although more jobs match.
        Send its next_cursor as cursor until it is null. If the search covers more than 100 queues, its first page
        may be 10 s old. It still shows what operators have changed through this node.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {name: queue, in: query, description: Only this queue., schema: {type: string, minLength: 1}}
        - {name: state, in: query, description: 'Only jobs in this state. By default all, in the order failed, reserved,
            ready, delayed, completed.', schema: {type: string, enum: [ready, delayed, reserved, failed, completed]}}
        - {name: id, in: query, description: The id of a job or a delivery., schema: {type: string, minLength: 1}}
        - {name: name, in: query, description: Only jobs with this name., schema: {type: string, minLength: 1}}
        - {name: unnamed, in: query, description: Only jobs without a name., schema: {type: boolean}}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/q'}
        - {name: limit, in: query, description: The most jobs on a page., schema:
            {type: integer, minimum: 1, maximum: 1000, default: 50}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundJobs'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs/count:
    get:
      operationId: countAllJobs
      summary: Count the jobs that a search finds
      description: One request may count only a part. Send its next_cursor as cursor until it is null, and add up
        the counts. Beside cursor, since and before must be those of the first answer. Without other filters than queue
        and state, one request is enough.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {name: queue, in: query, description: Only this queue., schema: {type: string, minLength: 1}}
        - {name: state, in: query, description: 'Only jobs in this state. By default all, in the order failed, reserved,
            ready, delayed, completed.', schema: {type: string, enum: [ready, delayed, reserved, failed, completed]}}
        - {name: id, in: query, description: The id of a job or a delivery., schema: {type: string, minLength: 1}}
        - {name: name, in: query, description: Only jobs with this name., schema: {type: string, minLength: 1}}
        - {name: unnamed, in: query, description: Only jobs without a name., schema: {type: boolean}}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/q'}
        - {name: contents, in: query, description: Also say what the jobs are., schema: {type: boolean}}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CountedJobs'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs/reasons:
    get:
      operationId: listAllReasons
      summary: Count the failed jobs of one queue or all by their reasons
      description: Reasons that differ only in numbers, ids, addresses, times, quoted values or SQL form one group.
        Statuses and error codes keep them apart. With id, tag, group, text, error or q, the request reads all failed jobs.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - {name: queue, in: query, description: Only this queue., schema: {type: string, minLength: 1}}
        - {name: name, in: query, description: Only jobs with this name., schema: {type: string, minLength: 1}}
        - {name: unnamed, in: query, description: Only jobs without a name., schema: {type: boolean}}
        - {name: state, in: query, description: It changes nothing., schema: {type: string, enum: [failed]}}
        - {name: id, in: query, description: The id of a job or a delivery., schema: {type: string, minLength: 1}}
        - {$ref: '#/components/parameters/tag'}
        - {$ref: '#/components/parameters/group'}
        - {$ref: '#/components/parameters/text'}
        - {$ref: '#/components/parameters/error'}
        - {$ref: '#/components/parameters/name_contains'}
        - {$ref: '#/components/parameters/reason'}
        - {$ref: '#/components/parameters/since'}
        - {$ref: '#/components/parameters/before'}
        - {$ref: '#/components/parameters/q'}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobReasons'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs/retry:
    post:
      operationId: retryJobs
      summary: Retry the failed jobs that match, the oldest first
      description: The state must be failed.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobChange'}
            example: {state: failed, queue: mail}
      responses:
        '200':
          description: One request changes at most 500 jobs. Send its next_cursor as cursor until it is null.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangedJobs'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs/delete:
    post:
      operationId: deleteJobs
      summary: Delete the jobs that match, or ask reserved ones to stop
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobChange'}
            example: {state: failed, queue: mail}
      responses:
        '200':
          description: One request changes at most 500 jobs. Send its next_cursor as cursor until it is null.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangedJobs'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/jobs/run:
    post:
      operationId: runJobs
      summary: Make the delayed jobs that match ready
      description: The state must be delayed. Their sleeps end early, and their waits for signals time out.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobChange'}
            example: {state: delayed, queue: mail}
      responses:
        '200':
          description: One request changes at most 500 jobs. Send its next_cursor as cursor until it is null.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangedJobs'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/queues/{queue}/jobs/{job}/run:
    parameters:
      - {$ref: '#/components/parameters/queue'}
      - {$ref: '#/components/parameters/job'}
    post:
      operationId: runJob
      summary: Make a delayed job ready now
      description: That ends its sleep early, or lets its wait for a signal time out.
      tags: [queues]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody: {$ref: '#/components/requestBodies/Empty'}
      responses:
        '200':
          description: The job is ready now, or was ready before. A job in any other state gets 409.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pushed'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/history:
    get:
      operationId: getHistory
      summary: Get the history of all jobs, of a queue or of a name
      description: It covers the whole cluster, and may be three seconds old. It leaves out the runs of schedules
        that have a script, a command or a worker.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - name: range
          in: query
          description: An hour has 360 steps, a day 144 and a week 168.
          schema: {type: string, enum: [hour, day, week], default: hour}
        - name: queue
          in: query
          description: Only the jobs of this queue.
          schema: {type: string}
        - name: name
          in: query
          description: Only the jobs with this name, in all queues. queue is then ignored.
          schema: {type: string, maxLength: 256}
        - name: unnamed
          in: query
          description: Only the jobs that have no name. It needs queue, and cannot be combined with name.
          schema: {type: boolean}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Plot'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/history/names:
    get:
      operationId: getHistoryByName
      summary: Add up the history for each name
      description: Jobs without a name have a row for their queue. The answer may be six seconds old.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - name: range
          in: query
          description: An hour has 360 steps, a day 144 and a week 168.
          schema: {type: string, enum: [hour, day, week], default: hour}
        - name: limit
          in: query
          description: How many rows to return. A number above 200 counts as 200. The member other adds up the
            remaining rows.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 200}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HistoryTable'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/history/queues:
    get:
      operationId: getHistoryByQueue
      summary: Add up the history for each queue
      description: The answer may be six seconds old.
      tags: [queues]
      x-roles: [read, operate, admin]
      parameters:
        - name: range
          in: query
          description: An hour has 360 steps, a day 144 and a week 168.
          schema: {type: string, enum: [hour, day, week], default: hour}
        - name: limit
          in: query
          description: How many rows to return. A number above 200 counts as 200. The member other adds up the
            remaining rows.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 200}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HistoryTable'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/history/processes:
    get:
      operationId: getProcessHistory
      summary: Get the processes of this node over time
      description: The node counts the processes of each worker, of each pool and of the pages every second. It
        keeps a history for at most 64 of these.
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - name: range
          in: query
          description: An hour has 360 steps, a day 144 and a week 168.
          schema: {type: string, enum: [hour, day, week], default: hour}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProcessPlots'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/history/pages:
    get:
      operationId: getPageHistory
      summary: Get the pages of the cluster over time
      description: The node asks all members, and needs no leader. The answer is at most two seconds old.
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - name: range
          in: query
          description: An hour has 360 steps, a day 144 and a week 168.
          schema: {type: string, enum: [hour, day, week], default: hour}
        - name: route
          in: query
          description: Only this route, with any method.
          schema: {type: string, maxLength: 200}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PageHistory'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/pages:
    get:
      operationId: getPages
      summary: List the pages of the cluster by route, with their latest errors
      description: The node asks all members, and needs no leader. The answer is at most two seconds old. A page has
        failed if its status is 5xx, or if a crash or a fatal error has cut it off.
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - name: since
          in: query
          description: '"reload" selects exactly the pages of the code that each node runs now. A duration such as 2h,
            or a time, is rounded down to a step of the history, which keeps a week.'
          schema: {type: string, default: 1h}
        - name: route
          in: query
          description: Only this route, with any method.
          schema: {type: string, maxLength: 200}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PageList'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/overview:
    get:
      operationId: getOverview
      summary: Sum up jobs, queues, schedules and nodes
      description: The answer is at most two seconds old. It needs no leader.
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Overview'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/nodes:
    get:
      operationId: listNodes
      summary: List the members, with what each process does now
      description: A member that does not answer within 300 ms has an error in place of its report.
      tags: [cluster]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/doctor:
    get:
      operationId: listFindings
      summary: Get the findings of pogod doctor for this node
      description: It leaves out the checks that would write a file, open a port, start a program or ask another
        server.
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Findings'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/schedules/upcoming:
    get:
      operationId: listUpcomingSlots
      summary: Show when each schedule has slots in the next 24 hours
      description: It says in which quarters of an hour each schedule is due, and how often in all. The node counts
        about 50,000 slots, an equal share for each schedule. If a schedule has more, its count is too low and more
        is true, but its quarters are still right.
      tags: [schedules]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upcoming'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/apps:
    get:
      operationId: listApps
      summary: List the WebSocket apps of the cluster
      description: The answer may be one second old, and one second older for each 10,000 channels.
      tags: [events]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AppList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/apps/{app}/channels:
    parameters:
      - {$ref: '#/components/parameters/app'}
    get:
      operationId: listChannels
      summary: List the largest channels of an app in the cluster
      description: A channel is listed only if it is among the largest on some node.
      tags: [events]
      x-roles: [read, operate, admin]
      parameters:
        - name: match
          in: query
          description: Only those whose names contain this, in any case. At most 256 bytes.
          schema: {type: string}
        - name: limit
          in: query
          description: How many channels.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChannelList'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/notices:
    get:
      operationId: listNotices
      summary: List the incidents that are open
      tags: [node]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NoticeList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/certificates:
    get:
      operationId: listCertificates
      summary: List the certificates of the domains
      description: It has the domains of this node, and others for which the cluster has ordered. It shows no key.
      tags: [certificates]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DomainList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/certificates/replace:
    post:
      operationId: replaceCertificate
      summary: Order a certificate with a new key
      description: It stores the request, which the nodes with the domain then carry out. That is done when the list
        shows neither replacing nor revoking. It answers 409 below feature level 3, and with revoke while ten keys of
        the domain wait for their revocation.
      tags: [certificates]
      x-roles: [admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Replacement'}
            example: {domain: shop.example, revoke: true, id: leak-of-may}
      responses:
        '200':
          description: The request is stored.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Domain'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks:
    get:
      operationId: listLocks
      summary: List the locks that are held
      tags: [locks]
      x-roles: [app, read, operate, admin]
      parameters:
        - name: prefix
          in: query
          description: Only locks whose names begin with this.
          schema: {type: string}
        - name: cursor
          in: query
          description: The cursor of the previous page.
          schema: {type: string}
        - name: limit
          in: query
          description: The most locks on a page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockPage'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks/holder:
    get:
      operationId: getLock
      summary: Say who holds a lock
      description: It sees every change that any node has confirmed. The code "condition not met" (7) says that the lock
        is free.
      tags: [locks]
      x-roles: [app, read, operate, admin]
      parameters:
        - name: name
          in: query
          required: true
          example: report
          description: The name of the lock.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockHeld'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks/acquire:
    post:
      operationId: acquireLock
      summary: Take a lock
      description: The code "condition not met" (7) says that it is held, perhaps by the same owner. One request waits
        at most 20 s, so
        ask again to wait longer. While 256 requests wait at this address, a further one that would have to wait
        gets 503 with "full" (0). A wait ends with "shutting down" (4) when the node begins to stop. A client that
        closes the
        connection, or over TCP its sending side, gets no lock. After 504 the node gives the lock back.
      tags: [locks]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockAcquire'}
            example: {name: report, owner: a1b2, ttl: 60}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockAcquired'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks/release:
    post:
      operationId: releaseLock
      summary: Release a lock as its owner
      description: The code "condition not met" (7) says that it is free, or has another owner.
      tags: [locks]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockRelease'}
            example: {name: report, owner: a1b2}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks/force-release:
    post:
      operationId: forceReleaseLock
      summary: Release a lock, whoever holds it
      description: The holder is not told. The code "condition not met" (7) says that the lock is free, or has another
        fence.
      tags: [locks]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockForceRelease'}
            example: {name: report, fence: 57}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/locks/refresh:
    post:
      operationId: refreshLock
      summary: Give a lock a new time to live
      description: The code "condition not met" (7) says that it is free, or has another owner.
      tags: [locks]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockRefresh'}
            example: {name: report, owner: a1b2, ttl: 60}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv:
    get:
      operationId: getKVStatus
      summary: Get the sizes and totals of locks and values
      tags: [values]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KVStatus'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/value:
    get:
      operationId: getValue
      summary: Get a value
      description: It sees every change that any node has confirmed. The code "condition not met" (7) says that the key
        has no value.
        Values may be secret, so the role read is not enough.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - name: key
          in: query
          required: true
          example: hits
          description: The key.
          schema: {type: string}
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Value'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/set:
    post:
      operationId: setValue
      summary: Set a value
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValuePut'}
            example: {key: hits, value: '1', ttl: 60}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/add:
    post:
      operationId: addValue
      summary: Set a value if the key has none
      description: The code "condition not met" (7) says that it has one.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValuePut'}
            example: {key: hits, value: '1', ttl: 60}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/increment:
    post:
      operationId: incrementValue
      summary: Add to a counter
      description: A key without a value counts as 0, and only such a key gets the ttl. The code "condition not met" (7)
        says that the sum
        would be over the limit. 409 says that the value is no integer, or that the sum does not fit into 64
        bits.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValueIncrement'}
            example: {key: hits, ttl: 60, limit: 100}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueCounted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/delete:
    post:
      operationId: deleteValue
      summary: Delete a value
      description: The code "condition not met" (7) says that the key has none, or not the expected one.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValueDelete'}
            example: {key: hits}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/extend:
    post:
      operationId: extendValue
      summary: Give a value a new time to live
      description: The code "condition not met" (7) says that the key has none, or not the expected one.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValueExtend'}
            example: {key: hits, ttl: 60}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValueChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/kv/clear:
    post:
      operationId: clearValues
      summary: Delete the values whose keys begin with a prefix
      description: It frees no lock.
      tags: [values]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValueClear'}
            example: {prefix: 'shop:'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ValuesCleared'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/pushes:
    post:
      operationId: pushEach
      summary: Push jobs to any queues in one commit
      description: A push that is refused does not hold back the others. The status is 200 then too, and `results`
        has its code.
      tags: [queues]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PushEach'}
            example: {pushes: [{queue: mail, payload: a}, {queue: sms, payload: b, options: {delay: 5}}]}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PushResults'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outboxes:
    get:
      operationId: listOutboxes
      summary: List the outboxes, with what their sweepers have reported
      description: It has all of them, which are at most 10,000. With many, it may be up to 5 seconds old.
      tags: [outboxes]
      x-roles: [read, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxList'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outboxes/remove:
    post:
      operationId: removeOutbox
      summary: Forget an outbox and its receipts
      description: The status is 409 if it has had a sweep or a push in the last 15 seconds. A row that was pushed and
        is still in its table would be pushed again.
      tags: [outboxes]
      x-roles: [operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxRemoval'}
            example: {name: default/shop}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RemovedOutbox'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/check:
    post:
      operationId: checkOutboxPushes
      summary: Say which pushes can never be made
      description: It pushes nothing. The routes below /api/v1/outbox are the calls of `pogo_outbox`, for the packages
        of Laravel and Symfony. Each may be repeated, and all but this one need feature level 3.
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PushEach'}
            example: {pushes: [{queue: mail, payload: a}]}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PushResults'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/look:
    post:
      operationId: lookAtOutbox
      summary: Get the round, and who sweeps an outbox
      description: Look before you read the rows.
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxLook'}
            example: {outbox: default/shop}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxLooked'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/push:
    post:
      operationId: pushOutboxRows
      summary: Push rows of an outbox, each once
      description: A key with a receipt gets the answer to its first push. The code "condition not met" (7) asks you to
        look and to read the rows again.
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxPush'}
            example: {outbox: default/shop, round: 0, keys: [k1], pushes: [{queue: mail, payload: a}]}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PushResults'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/sweep:
    post:
      operationId: sweepOutbox
      summary: Report on an outbox, and lease it for 5 seconds
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxSweep'}
            example: {outbox: default/shop, sweeper: 'web1:71', waiting: 2, refused: 0, oldest: 1.5, refusal: ''}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxSwept'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        '507': {$ref: '#/components/responses/Full'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/receipts:
    post:
      operationId: listOldReceipts
      summary: List the oldest 1,000 receipts of an outbox
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxReceiptsQuery'}
            example: {outbox: default/shop, older_than: 300}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxReceipts'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/outbox/forget:
    post:
      operationId: forgetReceipts
      summary: Forget receipts whose rows are gone
      description: This begins a new round.
      tags: [outboxes]
      x-roles: [app, operate, admin]
      parameters:
        - {$ref: '#/components/parameters/pretty'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutboxForget'}
            example: {outbox: default/shop, up_to: 57}
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutboxForgotten'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/OutcomeUnknown'}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  parameters:
    queue:
      name: queue
      in: path
      required: true
      description: The name of a queue. Percent-encode it, and write the dots of . and .. as %2E.
      schema: {type: string}
    job:
      name: job
      in: path
      required: true
      description: The id of a job, such as 1763849472123-57.
      schema: {type: string}
    schedule:
      name: schedule
      in: path
      required: true
      description: The name of a schedule.
      schema: {type: string}
    app:
      name: app
      in: path
      required: true
      description: The id of a [[websocket.app]].
      schema: {type: string}
    pretty:
      name: pretty
      in: query
      description: Indents the answer, whatever its value.
      schema: {type: string}
    limit:
      name: limit
      in: query
      description: The most jobs on a page. It has fewer if they exceed 8 MiB.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    cursor:
      name: cursor
      in: query
      description: The next_cursor of the previous page. Jobs that change meanwhile do not shift the pages.
      schema: {type: string}
    state:
      name: state
      in: query
      description: By default a page has ready jobs, and a deletion or count takes ready and delayed ones.
      schema: {type: string, enum: [ready, delayed, reserved, failed, completed]}
    name:
      name: name
      in: query
      description: Only jobs with this name.
      schema: {type: string, minLength: 1}
    tag:
      name: tag
      in: query
      description: Only jobs with this tag.
      schema: {type: string, minLength: 1}
    group:
      name: group
      in: query
      description: Only jobs of this group.
      schema: {type: string, minLength: 1}
    text:
      name: text
      in: query
      description: Only jobs whose payload contains this.
      schema: {type: string, minLength: 1}
    error:
      name: error
      in: query
      description: Only jobs whose reason contains this.
      schema: {type: string, minLength: 1}
    name_contains:
      name: name_contains
      in: query
      description: Only jobs whose name contains this, in any case.
      schema: {type: string, minLength: 1}
    reason:
      name: reason
      in: query
      description: Only failed jobs of the group that has this key in a list of reasons.
      schema: {type: string, minLength: 1}
    q:
      name: q
      in: query
      description: 'An id, a member of the payload such as "order: 1234", or a part of the name, the group, a tag, the
        payload or the reason, in any case.'
      schema: {type: string, minLength: 1}
    since:
      name: since
      in: query
      description: 'Only jobs that ended, or else were pushed, since then: reload, previous-reload, a duration such as
        2h, or a time, by default in UTC.'
      schema: {type: string, minLength: 1}
    before:
      name: before
      in: query
      description: 'Only jobs older than this: seconds, a duration such as 7d, reload, or a past time, by default in UTC.'
      schema: {type: string, minLength: 1}
  requestBodies:
    Empty:
      required: false
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Empty'}
          example: {}
  responses:
    BadRequest:
      description: A parameter or the body is invalid, a payload is not UTF-8, or a push has more than 20,000
        keys and values beside its payload.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotFound:
      description: There is no such queue, job, schedule, app or outbox.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Conflict:
      description: This is not possible in the present state. detail says why.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooLarge:
      description: The body, a payload or the data is too large.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unprocessable:
      description: The configuration is invalid, or PHP did not start with it. The old one stays. Withdrawn access ends.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unavailable:
      description: Not now. Try again, or try another node. The node does not serve yet or shuts down, no leader
        took the change within push_timeout, the leader is low on space, or new PHP hosts did not start. Or the
        endpoint is busy, with 64 MiB of pushes, 1,024 connections or 512 from one address (see Retry-After).
        Nothing was changed, unless a purge, clear or retry of many jobs says how far it got.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    OutcomeUnknown:
      description: The change may be done, may happen later, or may never happen.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Full:
      description: The queue is full, there are too many queues or outboxes, or the locks or the values are at their
        limit.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unauthorized:
      description: A token is needed, or this one is not known.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Forbidden:
      description: The role does not allow this, or Host or Origin is not this machine.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Problem:
      description: Any other error, such as 405 for a wrong method (see Allow), 408 for a request that is not
        complete within 10 s, 415 for a change that is not JSON, and 431 for headers over 8 KiB.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Attempt:
      type: object
      required: [attempt, started_at, ended_at, node, worker, outcome, reason, output]
      properties:
        attempt: {type: integer}
        started_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time}
        node: {type: string}
        worker: {type: string}
        outcome: {type: string}
        reason: {type: string}
        output: {type: string}
    Backfilled:
      type: object
      required: [schedule, ids]
      properties:
        schedule: {type: string}
        ids:
          type: array
          items: {type: string}
          description: of the jobs, in the order of their slots
    Build:
      type: object
      required: [version, go, php, revision, formats]
      properties:
        version: {type: string, description: of pogod}
        go: {type: string, description: 'version of Go, such as "go1.26.0"'}
        php: {type: boolean, description: whether it can run PHP}
        revision:
          type: string
          description: of the source, with "-dirty" when it was changed; "" when unknown
        formats: {$ref: '#/components/schemas/Formats'}
    Certificate:
      type: object
      required: [of, expires_at]
      properties:
        of: {type: string, description: '"[web] tls" or "[admin] tls"'}
        expires_at: {type: string, format: date-time, description: of the one in the file}
        valid_from: {type: string, format: date-time, description: of the same}
        former_until:
          type: string
          format: date-time
          description: set if the certificate in the file has expired and the node still uses the previous one.
            It is when the previous one expires.
    DomainList:
      type: object
      required: [domains]
      properties:
        domains: {type: array, items: {$ref: '#/components/schemas/Domain'}, description: by name}
    Domain:
      type: object
      required: [domain, authority, configured, serial, next_order_at, held, replacing, revoking, failure]
      properties:
        domain: {type: string, description: in ASCII and lower case}
        authority: {type: string, description: the URL of its ACME directory}
        configured: {type: boolean, description: whether this node has the domain}
        serial: {type: string, description: 'of the certificate, in hexadecimal; "": there is none'}
        valid_from: {type: string, format: date-time, description: absent without a certificate}
        expires_at: {type: string, format: date-time, description: absent without a certificate}
        next_order_at: {type: string, format: date-time, description: 'when a node orders, or goes on with an order'}
        held: {type: boolean, description: 'the authority has asked for a pause, which lasts'}
        replacing: {type: boolean, description: 'a new key was requested, and its certificate is not there yet'}
        revoking: {type: integer, description: keys whose certificates are yet to be revoked}
        failure: {type: string, description: 'of the last order, or else of the last revocation; "": none'}
    Replacement:
      type: object
      required: [domain]
      properties:
        domain: {type: string}
        revoke:
          type: boolean
          description: The keys have leaked. Their certificates are revoked once the new one is in use, and the account
            gets a new key.
        id:
          type: string
          description: Any text of at most 64 bytes. A request with the id of the domain's last one changes nothing, so
            it can be repeated after a lost answer.
    Clock:
      type: object
      required: [time, median, ahead_ms, nodes]
      properties:
        time:
          type: [string, 'null']
          format: date-time
          description: 'cluster time; null: there is none yet'
        median:
          type: [string, 'null']
          format: date-time
          description: 'of the voters'' clocks; null: no majority was measured recently'
        ahead_ms: {type: integer, description: how far time is ahead of the median}
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeClock'}
          description: sorted by id
    BenchQueue:
      type: object
      required: [queue, socket]
      properties:
        queue: {type: string}
        socket: {type: string, description: 'the path of [node] socket'}
    Usage:
      type: object
      description: Except for cores, only the difference of two readings has a meaning. What cannot be read is 0.
      required: [seconds, syncs, sync_seconds, node_seconds, cores, busy_seconds, periods, throttled]
      properties:
        seconds: {type: number, description: on a steady clock}
        syncs: {type: integer, description: of the log}
        sync_seconds: {type: number, description: that they took}
        node_seconds: {type: number, description: processor time of the node's process}
        cores: {type: integer, description: on which it may run}
        busy_seconds: {type: number, description: 'of those cores, for any process'}
        periods: {type: integer, description: of its cgroup's processor quota}
        throttled: {type: integer, description: periods in which the quota ran out}
    ClockReset:
      type: object
      required: [back_ms, time]
      properties:
        back_ms: {type: integer, description: how far cluster time was set back}
        time: {type: string, format: date-time, description: cluster time now}
    Definitions:
      type: object
      required: [hash, own, differ]
      properties:
        hash: {type: string, description: in effect in the cluster; "" before there is one}
        own: {type: string, description: of this node's configuration}
        differ:
          type: boolean
          description: they differ in more than queues that a file only needs
    Empty:
      type: object
      maxProperties: 0
      description: No options. The body may be left out, but not its Content-Type.
    Event:
      type: object
      additionalProperties: false
      required: [channels, event, data]
      properties:
        channels:
          type: array
          maxItems: 100000
          items: {type: string, maxLength: 256}
        event: {type: string, maxLength: 200}
        data: {type: string, description: 'JSON, of at most [websocket] max_event_bytes.'}
        except: {type: string, description: The id of a socket that does not get it.}
        base64: {type: boolean, default: false, description: The data is in base64.}
    Correction:
      type: object
      required: [payload]
      additionalProperties: false
      properties:
        payload: {type: string}
        base64: {type: boolean, description: 'the payload is in base64; decoded, it must be UTF-8'}
        from_start: {type: boolean, description: 'a failed job does its steps again, as a completed one always does'}
    EarlierJob:
      type: object
      required: [id, pushed_at, ended_at, outcome, reason, attempts, corrected, history]
      properties:
        id: {type: string}
        pushed_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time}
        outcome: {type: string, description: 'failed, acked or stopped'}
        reason: {type: string, description: the first 256 bytes of why it failed}
        attempts: {type: integer, description: also those that history lacks}
        corrected: {type: boolean, description: the job that replaced it got a corrected payload}
        history:
          type: array
          description: a trail keeps its last 20 attempts
          items: {$ref: '#/components/schemas/Attempt'}
    FailedJob:
      type: object
      required: [id, queue, original_id, payload, reason, failed_at, attempts, output, name, group, origin]
      properties:
        id: {type: string}
        queue: {type: string}
        original_id: {type: string, description: the first of its chain of retries}
        payload: {type: string}
        reason: {type: string}
        failed_at: {type: string, format: date-time}
        attempts: {type: integer}
        output: {type: string, description: the end of its last attempt's output}
        name: {type: string, description: 'the kind of job; "": it has none'}
        origin:
          type: [object, 'null']
          description: 'what has pushed it; null: not known'
          required: [kind, name, queue, id]
          properties:
            kind: {type: string, description: 'page, job, schedule, command or api'}
            name: {type: string, description: 'method and path, or the name of the job, schedule, script or token'}
            queue: {type: string, description: 'of the job that pushed it; otherwise ""'}
            id: {type: string, description: 'of the job that pushed it; otherwise ""'}
        group: {type: string, description: '"": it has none'}
    FailedPage:
      type: object
      required: [queue, failed, next_cursor]
      properties:
        queue: {type: string}
        failed:
          type: array
          items: {$ref: '#/components/schemas/FailedJob'}
        next_cursor: {type: [string, 'null'], description: 'of the next page; null: there is none'}
    FailedReason:
      type: object
      required: [reason, count, oldest_at, newest_at, newest_id, key, label]
      properties:
        reason:
          type: string
          description: 'the first line of the newest; "": all remaining jobs'
        count: {type: integer}
        oldest_at: {type: string, format: date-time}
        newest_at: {type: string, format: date-time}
        newest_id: {type: string}
        key: {type: string, description: 'for the filter reason; "": all remaining jobs'}
        label: {type: string, description: 'what the reasons share, with ‹…› where they differ'}
    FailedReasons:
      type: object
      required: [queue, reasons]
      properties:
        queue: {type: string}
        reasons:
          type: array
          items: {$ref: '#/components/schemas/FailedReason'}
          description: the most frequent first
    Formats:
      type: object
      required: [data, log, backup, feature_level]
      properties:
        data: {type: integer, description: of the data directory}
        log: {type: integer, description: of the log's entries}
        backup: {type: integer}
        feature_level: {type: integer}
    Gone:
      type: object
      required: [queue, removed]
      properties:
        queue: {type: string}
        removed: {type: boolean}
    Host:
      type: object
      required: [name, processes, ready, started_at, restarts, last_exit, running]
      properties:
        name:
          type: string
          description: '"worker/NAME", "pool/NAME", "pages", or "web", the HTTP server'
        processes:
          type: integer
          description: 'as configured; 0: the remaining ones are finishing their work'
        ready: {type: integer, description: processes that are ready for work}
        started_at:
          type: [string, 'null']
          format: date-time
          description: of the oldest of these; null while there is none
        restarts:
          type: integer
          description: 'since the node started: crashes, and failed starts'
        last_exit: {type: string, description: how the last of these ended; "" if none has}
        running:
          type: array
          items: {$ref: '#/components/schemas/Process'}
          description: while they are replaced there are more than processes
        pid: {type: integer, deprecated: true}
        state: {type: string, deprecated: true}
        max_processes: {type: integer, description: 'it grows to so many under load; processes is the least'}
        wanted: {type: integer, description: how many the node keeps running now}
        held_by: {type: string, description: 'why it does not grow although work waits: memory, processor, failures or ""'}
    Hub:
      type: object
      required: [listen, connections, channels, messages, slow_closed, pending_bytes, peers, history_bytes, gaps,
        drops, webhooks_lost]
      properties:
        listen: {type: string, description: 'host:port'}
        connections: {type: integer, description: sockets}
        channels: {type: integer, description: with a subscriber}
        messages: {type: integer, description: 'events published here, one for each channel'}
        slow_closed: {type: integer, description: sockets closed because their client did not read}
        pending_bytes: {type: integer, description: that wait to be written to sockets}
        peers: {type: integer, description: hubs of other nodes that are connected}
        history_bytes: {type: integer, description: of events kept for clients that were away}
        gaps: {type: integer, description: 'times that a channel was sent pusher:missed'}
        drops:
          type: integer
          description: times that another node could not accept a channel's events at once
        webhooks_lost:
          type: integer
          description: events dropped because the queue did not accept them
    Job:
      type: object
      required: [id, queue, state, payload, pushed_at, attempts, due_at, reserved_at, worker, reserved_by, stopping,
        ended_at, original_id, payload_bytes, priority, tags, reason, output, history, name, origin,
        group, waits_for, stopped, step_count, awaits]
      properties:
        id: {type: string}
        queue: {type: string}
        state: {type: string}
        payload: {type: string}
        pushed_at: {type: string, format: date-time}
        attempts: {type: integer, description: 'so far, including a running one'}
        due_at: {type: [string, 'null'], format: date-time}
        reserved_at: {type: [string, 'null'], format: date-time}
        worker: {type: string, description: that runs it}
        reserved_by: {type: string, description: the id of that worker's node}
        stopping: {type: boolean, description: 'it runs, and was asked to stop'}
        stopped: {type: boolean, description: 'its state is completed, but it was deleted while it ran'}
        ended_at:
          type: [string, 'null']
          format: date-time
          description: when it failed or was completed
        original_id: {type: string, description: the first of its chain of retries}
        payload_bytes: {type: integer, description: a completed job may have kept fewer}
        name: {type: string, description: 'the kind of job; "": it has none'}
        origin:
          type: [object, 'null']
          description: 'what has pushed it; null: not known'
          required: [kind, name, queue, id]
          properties:
            kind: {type: string, description: 'page, job, schedule, command or api'}
            name: {type: string, description: 'method and path, or the name of the job, schedule, script or token'}
            queue: {type: string, description: 'of the job that pushed it; otherwise ""'}
            id: {type: string, description: 'of the job that pushed it; otherwise ""'}
        priority: {type: integer}
        tags:
          type: array
          items: {type: string}
        expires_at: {type: [string, 'null'], format: date-time}
        max_attempts: {type: [integer, 'null']}
        max_crashes: {type: [integer, 'null']}
        backoff:
          type: array
          items: {type: number}
          description: seconds
        timeout: {type: number, description: seconds}
        unique_key: {type: string}
        unique_for: {type: number, description: seconds}
        at_most_once: {type: boolean}
        reason: {type: string, description: 'why it failed, or why an attempt last went wrong'}
        output: {type: string, description: the end of what its last attempt printed}
        history:
          type: array
          items: {$ref: '#/components/schemas/Attempt'}
        group: {type: string, description: '"": it has none'}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
        step_count: {type: integer, description: 'how many steps, sleeps and signals it keeps'}
        awaits:
          type: [object, 'null']
          description: the sleep or the signal for which it is delayed, at most until due_at. A wait without a
            time-out is due in ten years.
          required: [kind, name]
          properties:
            kind: {type: string, description: sleep or signal}
            name: {type: string}
        trail:
          type: array
          description: The last 100 jobs that retries have replaced, oldest first. Lists leave out this member and the
            next three.
          items: {$ref: '#/components/schemas/EarlierJob'}
        trail_omitted: {type: integer, description: 'jobs before those, which are no longer kept'}
        payload_corrected: {type: boolean, description: one of the retries had a corrected payload}
        steps:
          type: array
          description: its steps, sleeps and signals, in the order in which they began
          items: {$ref: '#/components/schemas/Step'}
    JobOutput:
      type: object
      required: [queue, id, running, attempt, node, at, unavailable, output]
      properties:
        queue: {type: string}
        id: {type: string}
        running: {type: boolean, description: the job is reserved}
        attempt: {type: integer, description: 'so far, including a running one'}
        node: {type: string, description: 'id of the node that runs it; otherwise ""'}
        at: {type: string, format: date-time}
        unavailable: {type: string, description: 'why there is nothing to show; otherwise ""'}
        output: {type: string, description: the last 8 KiB that this attempt has printed}
    JobStack:
      type: object
      required: [queue, id, running, attempt, node, at, unavailable, frames, cut, approximate]
      properties:
        queue: {type: string}
        id: {type: string}
        running: {type: boolean, description: the job is reserved}
        attempt: {type: integer, description: 'so far, including a running one'}
        node: {type: string, description: 'id of the node that runs it; otherwise ""'}
        at: {type: string, format: date-time}
        unavailable: {type: string, description: 'why there is nothing to show; otherwise ""'}
        frames:
          type: array
          description: at most 64, the innermost first
          items:
            type: object
            required: [function, file, line]
            properties:
              function: {type: string, description: 'with its class, without arguments; {main} outside of functions'}
              file: {type: string, description: '"": the function is not written in PHP'}
              line: {type: integer, description: 'that the function is at; 0 without a file'}
        cut: {type: boolean, description: 'there are more frames, further out'}
        approximate: {type: boolean, description: the job may be further on than the first frame says}
    JobPage:
      type: object
      required: [queue, state, jobs, next_cursor]
      properties:
        queue: {type: string}
        state: {type: string}
        jobs:
          type: array
          items: {$ref: '#/components/schemas/Job'}
        next_cursor: {type: [string, 'null'], description: 'of the next page; null: there is none'}
    JobTimes:
      type: object
      required: [worker, wait, run]
      properties:
        worker: {type: string}
        wait:
          $ref: '#/components/schemas/Times'
          description: from the push to the first attempt, the job's delay included
        run: {$ref: '#/components/schemas/Times', description: of every attempt}
    Left:
      type: object
      required: [left]
      properties:
        left:
          type: string
          description: the id that was asked for; "" for the node that answers
    Member:
      type: object
      required: [id, name, address, voter, worker, leader, self, up, last_heard_at, applied_index, lag, round_trip_ms]
      properties:
        id: {type: string}
        name: {type: string, description: what people call it; "" when it is not known}
        address:
          type: string
          description: host:port of its cluster port; "" on a node without one
        voter: {type: boolean}
        worker: {type: boolean, description: 'it joined as one, and never votes'}
        credential: {type: string, description: the name of that with which a worker node has joined}
        leader: {type: boolean}
        self: {type: boolean, description: it is the node that answers}
        up:
          type: boolean
          description: the connection to it is up, or it is the node that answers
        last_heard_at:
          type: [string, 'null']
          format: date-time
          description: 'null: never, or the node that answers'
        applied_index: {type: integer, description: last index that it has reported as applied}
        lag:
          type: integer
          description: entries behind the commit index, as far as this node knows
        round_trip_ms:
          type: number
          description: 'of the connection, in milliseconds; 0: not measured'
    Members:
      type: object
      required: [members]
      properties:
        members:
          type: array
          items: {$ref: '#/components/schemas/Member'}
          description: sorted by id
    MissedSlots:
      type: object
      required: [schedule, slots, more]
      properties:
        schedule: {type: string}
        slots:
          type: array
          items: {type: string, format: date-time}
          description: the first 1,000, in the schedule's zone
        more: {type: boolean, description: there are later ones}
    NextSlots:
      type: object
      required: [schedule, next]
      properties:
        schedule: {type: string}
        next:
          type: array
          items: {type: string, format: date-time}
          description: in the schedule's zone; fewer than asked for when there are no more
    Node:
      type: object
      required: [id, name, role, mode, version, started_at, pid, data_dir, restart_for, certificate_expires_at,
        certificates]
      properties:
        id: {type: string, description: stable; not an address}
        name: {type: string, description: 'what people call it, [node] name'}
        role:
          type: string
          description: '"leader", "follower", "candidate", "migrating", "rebuilding" or "waiting"'
        mode: {type: string, description: '"development" or "production"'}
        version: {type: string, description: of pogod}
        started_at: {type: string, format: date-time, description: of this process}
        pid: {type: integer}
        data_dir: {type: string, description: absolute path}
        restart_for:
          type: array
          items: {type: string}
          description: lists the keys, such as "[web] listen", that the last reload found changed but that take
            effect only at the next start.
        certificate_expires_at:
          type: [string, 'null']
          format: date-time
          description: 'when the node''s cluster certificate expires, unless it is renewed first. null: a single
            node.'
        certificates:
          type: array
          items: {$ref: '#/components/schemas/Certificate'}
          description: 'those that an operator renews, and those of [web] domains.'
        domains_without_certificate:
          type: array
          items: {type: string}
          description: absent if there are none.
    NodeClock:
      type: object
      required: [node, self, voter, offset_ms, error_ms, age_ms]
      properties:
        node: {type: string}
        self: {type: boolean, description: it is the node that answers}
        voter: {type: boolean, description: only the clocks of voters count}
        offset_ms:
          type: [number, 'null']
          description: 'from the median, above 0: ahead; null: not known'
        error_ms:
          type: number
          description: the largest error of offset_ms, in either direction
        age_ms:
          type: [integer, 'null']
          description: 'since it was measured; null: no recent measurement'
    PHP:
      type: object
      required: [hosts, version]
      properties:
        hosts:
          type: array
          items: {$ref: '#/components/schemas/Host'}
        version:
          type: string
          description: '"8.4.16"; "" in a node built without PHP, or before a host is up'
        reload_error: {type: string, description: 'why the last reload has failed, with what PHP said'}
    Paused:
      type: object
      required: [queue, paused]
      properties:
        queue: {type: string}
        paused: {type: boolean}
        group: {type: string, description: 'if one was given; then paused is about that group'}
        for: {type: number, description: 'seconds, if they were given'}
    Pause:
      type: object
      additionalProperties: false
      dependentRequired: {group: [for]}
      properties:
        for: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds; 0: until it is resumed.'}
        group: {type: string, minLength: 1, maxLength: 128, description: Only this group. It needs for above 0.}
    Resume:
      type: object
      additionalProperties: false
      description: Without a group it ends the pause and the hold of the queue, but not those of its groups.
      properties:
        group: {type: string, minLength: 1, maxLength: 128, description: Only this group.}
    Override:
      type: object
      additionalProperties: false
      description: At least one limit is required. One that is absent or null stays as configured; 0 or "" lifts it.
      required: [for]
      properties:
        for: {type: number, exclusiveMinimum: 0, maximum: 315360000, description: Seconds.}
        concurrency: {type: [integer, 'null'], minimum: 0, maximum: 1000000}
        rate: {type: [string, 'null'], description: 'Such as 10/s, 5/10s or 100/m burst 20.'}
        group_concurrency: {type: [integer, 'null'], minimum: 0, maximum: 1000000}
        group_rate: {type: [string, 'null']}
    Limits:
      type: object
      description: For the whole cluster. 0 and "" mean no limit.
      required: [concurrency, rate, group_concurrency, group_rate]
      properties:
        concurrency: {type: integer, description: jobs at a time}
        rate: {type: string, description: such as 10/s}
        group_concurrency: {type: integer, description: jobs at a time in each group; 1 also means order}
        group_rate: {type: string}
    Group:
      type: object
      required: [group, pending, reserved, held_until, waits_for]
      properties:
        group: {type: string}
        pending: {type: integer, description: ready jobs}
        reserved: {type: integer}
        held_until: {type: [string, 'null'], format: date-time}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
    GroupList:
      type: object
      required: [queue, at, total, groups]
      properties:
        queue: {type: string}
        at: {type: string, format: date-time, description: when they were read}
        total: {type: integer, description: 'the queue''s groups, also those that only their rate keeps'}
        groups:
          type: array
          items: {$ref: '#/components/schemas/Group'}
          description: 'those with jobs or a hold, the largest first'
    Pool:
      type: object
      required: [name, script, processes, waiting, running, queued, done, failed, timed_out, cancelled, wait_ms,
        run_ms, restarts, last_error, last_error_at]
      properties:
        name: {type: string}
        script:
          type: string
          description: absolute path; "" when its processes come from outside
        processes: {type: integer, description: as configured}
        waiting: {type: integer, description: processes that wait for a task}
        running: {type: integer, description: tasks that run}
        queued: {type: integer, description: tasks that wait for a process}
        done: {type: integer, description: tasks whose envelope says ok}
        failed:
          type: integer
          description: the envelope is not ok, the worker failed, or the pool was full
        timed_out: {type: integer, description: 'past the caller''s time-out, or max_wait'}
        cancelled: {type: integer, description: not awaited when their script ended}
        wait_ms: {type: number, description: 'for a process, on average, in milliseconds'}
        run_ms: {type: number, description: 'in a process, on average, in milliseconds'}
        restarts: {type: integer, description: of its script}
        last_error: {type: string, description: why the script last ended; "" if it never failed}
        last_error_at:
          type: [string, 'null']
          format: date-time
          description: null if it never failed
        threads: {type: integer, deprecated: true}
        host: {type: string, deprecated: true}
        max_processes: {type: integer, description: 'it grows to so many under load; processes is the least'}
        current_processes: {type: integer, description: that are ready now}
        reload_restarts: {type: integer, description: those of restarts that a reload has caused}
    Problem:
      type: object
      description: An error, as in RFC 9457.
      required: [type, title, status, detail]
      properties:
        type: {const: 'about:blank'}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: 'What happened, and what to do.'}
        code:
          type: integer
          description: The result code of the PHP function; -1 for an invalid argument. Absent if the request was
            refused before that.
        message: {type: string, description: The message of the PHP function.}
        outcome:
          type: string
          enum: [nothing, unknown, partial]
          description: 'What has become of a change that the role app may ask for. unknown: it may be done, now
            or later. partial: count jobs or values were deleted.'
        count: {type: integer, description: How many jobs or values were changed before the error.}
        skipped: {type: integer, description: Only from a change below /api/v1/jobs.}
        until: {type: string, description: 'Likewise: send it when you try again.'}
        newest_id: {type: string, description: 'The job that has replaced the one that a change has named.'}
        index: {type: integer, description: 'The payload that was refused, from 0.'}
        ready: {const: false, description: Only from /readyz.}
        reason: {type: string, description: Only from /readyz.}
        held_back: {type: boolean, description: 'the cluster''s feature level does not have this yet'}
        not_accepted: {type: boolean, description: 'the change, or the rest of a partial one, has certainly not happened'}
    Process:
      type: object
      required: [pid, state]
      properties:
        pid: {type: integer, description: 0 before there is one}
        state: {type: string, description: '"starting", "ready" or "draining"'}
    Published:
      type: object
      required: [app, channels]
      properties:
        app: {type: string}
        channels: {type: integer, description: how many were named}
    Push:
      type: object
      allOf:
        - {$ref: '#/components/schemas/PushOptions'}
      unevaluatedProperties: false
      required: [payload]
      properties:
        payload: {type: string, description: UTF-8. It is delivered as it is.}
        base64: {type: boolean, default: false, description: The payload is in base64.}
    PushMany:
      type: object
      allOf:
        - {$ref: '#/components/schemas/PushOptions'}
      unevaluatedProperties: false
      required: [payloads]
      properties:
        payloads:
          type: array
          maxItems: 1000
          items: {type: string}
          description: At most 15 MiB together.
        each:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/OwnOptions'}
          description: One for each payload. Feature level 1 drops it, or refuses the push if it has more than
            names, groups and tags. All options may have 256 KiB.
        base64: {type: boolean, default: false, description: The payloads are in base64.}
    OwnOptions:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, minLength: 1, maxLength: 256, description: In place of the shared one.}
        tags:
          type: array
          maxItems: 16
          items: {type: string, minLength: 1, maxLength: 128}
          description: Added to the shared ones, up to 16 in all.
        group: {type: string, minLength: 1, maxLength: 128, description: In place of the shared one.}
        delay: {type: number, minimum: 0, maximum: 315360000, description: Seconds in place of the shared ones.}
        timeout: {type: number, minimum: 0.001, maximum: 315360000, description: Seconds in place of the shared ones.}
        max_attempts: {type: integer, minimum: 0, maximum: 1000000, description: In place of the shared one.}
        max_crashes: {type: integer, minimum: 0, maximum: 1000000, description: In place of the shared one.}
        backoff:
          description: The wait before each further attempt.
          oneOf:
            - {type: number, minimum: 0, maximum: 315360000}
            - type: array
              maxItems: 100
              items: {type: number, minimum: 0, maximum: 315360000}
    PushOptions:
      type: object
      description: Times are seconds. What is left out comes from the queue.
      properties:
        delay:
          type: number
          minimum: 0
          maximum: 315360000
          description: Until the job is ready.
        priority:
          type: integer
          minimum: 0
          maximum: 9
          description: Higher ones are delivered first.
        max_attempts:
          type: integer
          minimum: 0
          maximum: 1000000
          description: Attempts until the job has failed.
        max_crashes:
          type: integer
          minimum: 0
          maximum: 1000000
          description: Crashes until the job has failed.
        backoff:
          description: The wait before each further attempt.
          oneOf:
            - {type: number, minimum: 0, maximum: 315360000}
            - type: array
              maxItems: 100
              items: {type: number, minimum: 0, maximum: 315360000}
        timeout:
          type: number
          minimum: 0.001
          maximum: 315360000
          description: Of one attempt.
        expires:
          type: number
          minimum: 0.001
          maximum: 315360000
          description: From the push. It must be longer than delay.
        unique_key:
          type: string
          minLength: 1
          maxLength: 256
          description: Nothing is pushed while another job has this key. Not for several jobs.
        unique_for:
          type: number
          minimum: 0.001
          maximum: 315360000
          description: How long unique_key holds.
        takes_key_from:
          type: string
          description: The id of a job. If that has the unique_key, the new job takes it over. It needs feature level 4.
        idempotency_key:
          type: string
          minLength: 1
          maxLength: 256
          description: A push that is repeated with this key pushes nothing, and gets the first answer's ids.
        tags:
          type: array
          maxItems: 16
          items: {type: string, minLength: 1, maxLength: 128}
        name:
          type: string
          minLength: 1
          maxLength: 256
          description: The kind of job, such as its class.
        group:
          type: string
          minLength: 1
          maxLength: 128
          description: Whose job it is, such as a tenant. The groups of a queue take turns, and may have limits.
    Pushed:
      type: object
      required: [queue, id]
      properties:
        queue: {type: string}
        id: {type: string, description: of the new job}
        duplicate: {type: boolean, description: 'nothing was pushed: that job had the key already'}
    PushedMany:
      type: object
      required: [queue, ids]
      properties:
        queue: {type: string}
        ids:
          type: array
          items: {type: string}
          description: in the order of the payloads
        duplicate:
          type: boolean
          description: 'nothing was pushed: those jobs had the key already'
    Queue:
      type: object
      required: [queue, ready, pending, delayed, reserved, failed, enqueued, reserved_total, acked, released, failed_total,
        dropped_full, dropped_payload_too_large, dropped_shutdown, backend_errors, max_payload_bytes, oldest_pending_at,
        paused, deleted, purged, retried, trimmed, completed, expired, duplicates, idempotency_keys, postponed, waits_for,
        groups, limits, configured_limits, override_until, paused_until, held_until, waiting_since]
      properties:
        queue: {type: string}
        ready: {type: boolean, description: the node is ready and the queue declared}
        pending: {type: integer, description: ready jobs}
        delayed: {type: integer, description: jobs that are not due yet}
        reserved: {type: integer, description: jobs in an attempt}
        failed: {type: integer}
        enqueued: {type: integer, description: jobs accepted}
        reserved_total: {type: integer, description: deliveries}
        acked: {type: integer}
        released: {type: integer}
        failed_total: {type: integer}
        dropped_full: {type: integer, description: pushes answered 0}
        dropped_payload_too_large: {type: integer, description: pushes answered 3}
        dropped_shutdown: {type: integer, description: pushes answered 4}
        backend_errors: {type: integer, description: calls answered 5 because of the node}
        max_payload_bytes: {type: integer, description: 'bytes; 0: no limit of the queue''s own'}
        oldest_pending_at:
          type: [string, 'null']
          format: date-time
          description: 'the earliest push of the jobs that are next in line; null: none is ready, or the queue is parked'
        waiting_since:
          type: [string, 'null']
          format: date-time
          description: 'since when they have been ready, which leaves out delays and earlier attempts; null likewise'
        paused: {type: boolean, description: no job is delivered; pushes are accepted}
        deleted: {type: integer, description: jobs deleted while they waited or ran}
        purged: {type: integer, description: failed jobs deleted}
        retried: {type: integer, description: failed jobs that were enqueued again}
        trimmed: {type: integer, description: deleted for max_failed or retain_failed}
        completed: {type: integer, description: jobs that are kept after they ran}
        expired: {type: integer, description: 'of failed_total, those that expired'}
        duplicates: {type: integer, description: pushes whose key an earlier job had}
        idempotency_keys: {type: integer, description: that are kept}
        postponed: {type: integer, description: deliveries that spent no attempt}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
        groups: {type: integer, description: how many exist}
        limits: {$ref: '#/components/schemas/Limits', description: in force}
        configured_limits: {$ref: '#/components/schemas/Limits', description: without the override}
        override_until: {type: [string, 'null'], format: date-time}
        paused_until: {type: [string, 'null'], format: date-time, description: null also for a pause without an end}
        held_until: {type: [string, 'null'], format: date-time, description: a handler has held it back}
        suspects: {type: integer, deprecated: true}
    QueueList:
      type: object
      required: [queues, ready]
      properties:
        queues:
          type: array
          items: {$ref: '#/components/schemas/Queue'}
          description: sorted by name, unless the request asks for another order
        ready: {type: boolean, description: whether the node is ready}
        total: {type: integer, description: 'only with limit, offset or match: of those that match, on all pages'}
    Raft:
      type: object
      required: [state, leader, term, commit_index, applied_index, committed_index, members, feature_level, known_level]
      properties:
        state:
          type: string
          description: '"Leader", "Follower", "Candidate" or "Shutdown"'
        leader: {type: string, description: the leader's id; "" when none is known}
        term: {type: integer}
        commit_index: {type: integer, description: last index on a quorum}
        applied_index:
          type: integer
          description: last index applied, perhaps in an open transaction
        committed_index: {type: integer, description: 'last index that the data file holds, fsynced'}
        members:
          type: array
          items: {$ref: '#/components/schemas/Member'}
          description: sorted by id
        feature_level:
          type: integer
          description: 'of the cluster: newer commands wait until all members know them'
        known_level: {type: integer, description: of this node's pogod}
    Read:
      type: object
      required: [node, consistent, applied_index, age_ms]
      properties:
        node: {type: string, description: id of the node whose state it is}
        consistent:
          type: boolean
          description: it has every change that any node confirmed before the request
        applied_index: {type: integer, description: last index of the log that it has}
        age_ms:
          type: [integer, 'null']
          description: 'milliseconds since a leader confirmed it; null: none has yet'
    Ready:
      type: object
      required: [ready]
      properties:
        ready: {const: true}
        notes:
          type: array
          items: {type: string}
          description: what is wrong although the node serves
    Reconfigured:
      type: object
      required: [applied, restart, notes]
      properties:
        applied:
          type: array
          items: {type: string}
          description: changed keys and tables now in effect, such as "[web] processes"
        restart:
          type: array
          items: {type: string}
          description: changed keys that take effect at the node's next start
        notes:
          type: array
          items: {type: string}
          description: what has no effect, or none on this node
    Reloaded:
      type: object
      required: [reloaded]
      properties:
        reloaded: {type: boolean, description: 'true'}
    Removed:
      type: object
      required: [queue, count]
      properties:
        queue: {type: string}
        count: {type: integer, description: 'jobs that were removed, or would be'}
        stopping: {type: boolean, description: 'the one job runs, and was asked to stop'}
    Retry:
      type: object
      additionalProperties: false
      description: A filter. An empty one matches all failed jobs.
      properties:
        name: {type: string, minLength: 1}
        tag: {type: string, minLength: 1}
        group: {type: string, minLength: 1}
        text: {type: string, minLength: 1, description: A part of the payload.}
        error: {type: string, description: A part of the reason.}
        name_contains: {type: string, minLength: 1}
        reason: {type: string, minLength: 1, description: The key of a group of reasons.}
        since: {type: string, minLength: 1, description: As the parameter since.}
        before: {type: [number, string], description: As the parameter before.}
    Run:
      type: object
      required: [slot, job, outcome, started_at, ended_at, duration_ms]
      properties:
        slot:
          type: [string, 'null']
          format: date-time
          description: 'null: the history does not have the job'
        job: {type: string}
        outcome: {type: string, description: 'waiting, running, ok, failed, stopped or deleted'}
        started_at:
          type: [string, 'null']
          format: date-time
          description: of its last attempt
        ended_at: {type: [string, 'null'], format: date-time}
        duration_ms: {type: integer}
    RunDetail:
      type: object
      required: [slot, job, outcome, started_at, ended_at, duration_ms, node, attempts, exit_code, reason, output,
        cut_off]
      properties:
        slot:
          type: [string, 'null']
          format: date-time
          description: 'null: the history does not have the job'
        job: {type: string}
        outcome: {type: string, description: 'waiting, running, ok, failed, stopped or deleted'}
        started_at:
          type: [string, 'null']
          format: date-time
          description: of its last attempt
        ended_at: {type: [string, 'null'], format: date-time}
        duration_ms: {type: integer}
        node: {type: string, description: its id}
        attempts: {type: integer}
        exit_code:
          type: [integer, 'null']
          description: 'null: it did not exit, or is a job of a worker''s queue'
        reason: {type: string, description: why the last failed attempt failed}
        output: {type: string, description: the end of what its last attempt printed}
        cut_off:
          type: string
          description: 'the stop, lost node, crash or time-out that ended an attempt; "": none did'
    Schedule:
      type: object
      required: [name, cron, every, at, timezone, queue, paused, next_at, refused, fired, missed, last_slot, last_fired_at,
        last_job, late_ms, last_missed_at, missed_reason, id, jitter_ms, skipped, failed, failing_since, last_run,
        uncomputable, backfill_from]
      properties:
        name: {type: string}
        cron: {type: string, description: 'only one of cron, every and at is set'}
        every: {type: string, description: such as "15m0s"}
        at: {type: string}
        timezone: {type: string}
        queue: {type: string, description: that its jobs are pushed to}
        paused: {type: boolean}
        next_at:
          type: [string, 'null']
          format: date-time
          description: 'the next slot; null: there is none, or it is paused'
        refused:
          type: string
          description: 'why the job of next_at was not pushed; "": it was not tried'
        fired: {type: integer, description: slots whose job was pushed}
        missed: {type: integer, description: slots that had none}
        last_slot:
          type: [string, 'null']
          format: date-time
          description: 'whose job was pushed last; null: none was'
        last_fired_at: {type: [string, 'null'], format: date-time, description: when it was}
        last_job: {type: string, description: 'its id; "": none was'}
        late_ms: {type: integer, description: 'how long after the slot, in milliseconds'}
        last_missed_at:
          type: [string, 'null']
          format: date-time
          description: 'the slot, or the first of several; null: none was'
        missed_reason: {type: string}
        backfill_from:
          type: [string, 'null']
          format: date-time
          description: 'the first missed slot that has no job yet; null: there is none'
        id: {type: string}
        jitter_ms: {type: integer, description: how long after each slot its job is due}
        skipped: {type: integer, description: 'slots without a job, for overlap or a unique key'}
        failed: {type: integer, description: runs}
        failing_since:
          type: [string, 'null']
          format: date-time
          description: 'null: no run has failed since the last success'
        last_run:
          oneOf:
            - {$ref: '#/components/schemas/Run'}
            - {type: 'null'}
          description: 'the last finished run; null: none'
        uncomputable:
          type: string
          description: 'why this node cannot compute its slots; "": it can'
    ScheduleHistory:
      type: object
      required: [schedule, runs]
      properties:
        schedule: {type: string}
        runs:
          type: array
          items: {$ref: '#/components/schemas/RunDetail'}
          description: the newest first
    ScheduleList:
      type: object
      required: [schedules]
      properties:
        schedules:
          type: array
          items: {$ref: '#/components/schemas/Schedule'}
          description: sorted by name
    SchedulePaused:
      type: object
      required: [schedule, paused]
      properties:
        schedule: {type: string}
        paused: {type: boolean}
    ScheduleRun:
      type: object
      required: [schedule, id]
      properties:
        schedule: {type: string}
        id: {type: string, description: of the job that was pushed}
    Comparison:
      type: object
      required: [entry, at, took_ms, level, trusted, differences, members, complete_at, problem, advice]
      properties:
        entry: {type: integer, description: 'of the log, at which the states were compared last'}
        at: {type: string, format: date-time, description: 'when that had ended, in cluster time'}
        took_ms: {type: integer}
        level: {type: integer, description: the cluster's feature level then}
        trusted: {type: string, description: 'the id of the node that was to count without a majority; "": none'}
        differences: {type: integer, description: how many comparisons have found one}
        members:
          type: array
          items: {$ref: '#/components/schemas/ComparedMember'}
          description: sorted by id
        complete_at:
          type: [string, 'null']
          format: date-time
          description: 'when all voters last took part; null: never'
        problem: {type: string, description: 'for people: which states differ; "": none is known to'}
        advice: {type: string, description: what to do about it}
    ComparedMember:
      type: object
      required: [id, name, version, verdict, entry, hash, parts, differed_at, voter, agreed_entry, kept_files,
        received_entry, replaced, doubted_entry]
      properties:
        id: {type: string}
        name: {type: string}
        version: {type: string, description: 'of its pogod when it last took part; "": it never has'}
        verdict:
          type: string
          description: '"agrees" with a majority of the voters, "differs" from one, "undecided" if states differ and no
            majority has decided, or "unchecked" if it, or too many others, took no part'
        entry: {type: integer, description: 'at which that was found; 0: unchecked'}
        hash: {type: string, description: 'of its state there, shortened; "": it gave none'}
        parts:
          type: array
          items: {type: string}
          description: the buckets of the data file that differ
        differed_at:
          type: [string, 'null']
          format: date-time
          description: 'when it last differed, also if it is repaired; null: never'
        voter: {type: boolean}
        agreed_entry: {type: integer, description: 'at which it last agreed; 0: it never has'}
        kept_files: {type: integer, description: data files that it kept from repairs when it last took part}
        received_entry:
          type: integer
          description: 'at which it last got the data file of another node; 0: it never has'
        replaced:
          type: boolean
          description: it got such a file while the states were undecided, so the next request to trust it is declined
        doubted_entry:
          type: integer
          description: 'the last entry of a difference, if it has not agreed since; 0: none'
        unlike:
          type: array
          items: {type: string}
          description: 'only while it is undecided: the ids of the voters that had another state'
    Scrub:
      type: object
      required: [running, runs, bytes, last_end_at]
      properties:
        running: {type: boolean}
        runs: {type: integer, description: completed since the node started}
        bytes: {type: integer, description: 'read, since the node started'}
        last_end_at:
          type: [string, 'null']
          format: date-time
          description: 'null: no run has completed'
    Status:
      type: object
      required: [read, node, notes, raft, clock, queues, unserved, definitions, workers, times, pools, schedules,
        kv, hub, web, php, storage, build, comparison]
      properties:
        comparison:
          oneOf:
            - {$ref: '#/components/schemas/Comparison'}
            - {type: 'null'}
          description: of the members' states; null before the first
        read: {$ref: '#/components/schemas/Read'}
        node: {$ref: '#/components/schemas/Node'}
        notes:
          type: array
          items: {type: string}
          description: 'for people: what is wrong with a node that still serves'
        raft: {$ref: '#/components/schemas/Raft'}
        clock: {$ref: '#/components/schemas/Clock'}
        queues:
          type: array
          items: {$ref: '#/components/schemas/Queue'}
          description: sorted by name
        unserved:
          type: array
          items: {type: string}
          description: the queues with ready jobs that no worker takes, sorted
        definitions: {$ref: '#/components/schemas/Definitions', description: of the queues}
        workers:
          type: array
          items: {$ref: '#/components/schemas/Worker'}
          description: in the order of the configuration
        times:
          type: array
          items: {$ref: '#/components/schemas/JobTimes'}
          description: of the jobs that ran on this node, sorted by worker
        pools:
          type: array
          items: {$ref: '#/components/schemas/Pool'}
          description: in the order of the configuration
        schedules:
          type: array
          items: {$ref: '#/components/schemas/Schedule'}
          description: sorted by name
        kv:
          oneOf:
            - {$ref: '#/components/schemas/KVStatus'}
            - {type: 'null'}
          description: locks and values; null below feature level 2
        hub:
          oneOf:
            - {$ref: '#/components/schemas/Hub'}
            - {type: 'null'}
          description: 'null: no [[websocket.app]] is configured'
        web: {$ref: '#/components/schemas/Web'}
        php: {$ref: '#/components/schemas/PHP'}
        storage: {$ref: '#/components/schemas/Storage'}
        build: {$ref: '#/components/schemas/Build'}
    Signal:
      type: object
      description: It has either job or unique_key.
      required: [name]
      additionalProperties: false
      properties:
        job: {type: string, description: 'its id, or that of a job which it has replaced'}
        unique_key: {type: string, description: 'of the last job that has had it, also if that has failed'}
        name: {type: string, minLength: 1, description: at most 256 bytes}
        value: {type: [object, array, string, number, boolean, 'null'], description: 'true if it is null or left out'}
        base64: {type: boolean, description: value is a string with the JSON in base64}
    Signalled:
      type: object
      required: [queue, id, woken, duplicate]
      properties:
        queue: {type: string}
        id: {type: string, description: of the job that has the signal}
        woken: {type: boolean, description: the job was waiting for it}
        duplicate: {type: boolean, description: 'the job had a signal of that name, and keeps that one'}
    Step:
      type: object
      required: [kind, name, attempt, started_at, until, ended_at, timed_out, result, sent_by, pushed, pushed_count]
      properties:
        kind: {type: string, description: 'step, sleep or signal; a signal includes the wait for it'}
        name: {type: string}
        attempt: {type: integer, description: '0: a signal that came before any wait'}
        started_at: {type: [string, 'null'], format: date-time, description: of a sleep or a wait}
        until:
          type: [string, 'null']
          format: date-time
          description: its planned end; null also for a wait without a time-out
        ended_at: {type: [string, 'null'], format: date-time, description: 'null: it has not ended'}
        timed_out: {type: boolean}
        result: {type: [string, 'null'], description: 'JSON in a string: the result, or the value of the signal'}
        sent_by:
          type: [object, 'null']
          description: who has sent a signal, in the form of a job's origin
          required: [kind, name, queue, id]
          properties:
            kind: {type: string}
            name: {type: string}
            queue: {type: string}
            id: {type: string}
        pushed:
          type: array
          description: the first 20 jobs that the step has pushed
          items:
            type: object
            required: [queue, id]
            properties:
              queue: {type: string}
              id: {type: string}
              duplicate: {type: boolean, description: 'nothing was pushed: this earlier job had the key'}
        pushed_count: {type: integer}
        duplicates:
          type: array
          items: {type: integer}
          description: The places, counted from 0, of the step's jobs that were dropped because an earlier job had the key.
    Storage:
      type: object
      required: [file_bytes, free_bytes_in_file, log_first_index, log_last_index, log_bytes, snapshot_index, disk_free_bytes,
        min_free_bytes, low_space, syncs, streams, streams_sent, streams_received, scrub]
      properties:
        file_bytes: {type: integer, description: size of the data file}
        free_bytes_in_file: {type: integer, description: 'of these, pages that are free for reuse'}
        log_first_index: {type: integer, description: '0: the log is empty'}
        log_last_index: {type: integer}
        log_bytes: {type: integer, description: size of the log's files}
        snapshot_index: {type: integer, description: '0: there is none'}
        disk_free_bytes:
          type: integer
          description: free for this user in data_dir, at most a second ago
        min_free_bytes: {type: integer, description: '[node] min_free_bytes; 0: no minimum'}
        low_space:
          type: boolean
          description: 'less than that is free: as leader it refuses pushes'
        syncs: {$ref: '#/components/schemas/Syncs'}
        failure:
          type: string
          description: 'the disk''s error: the node waits until it can write again'
        damage: {type: string, description: why the node is fetching another node's data file}
        streams:
          type: array
          items: {$ref: '#/components/schemas/Stream'}
          description: data files that are being sent or received
        streams_sent: {type: integer, description: completed since the node started}
        streams_received: {type: integer}
        scrub: {$ref: '#/components/schemas/Scrub'}
        kept:
          type: array
          items: {type: string}
          description: folders with data files that differed from the other nodes'
        state_hash: {type: string, description: 'SHA-256 of the replicated state, hexadecimal'}
        state_hash_index: {type: integer, description: last index that is in it}
    Stream:
      type: object
      required: [node, sending, bytes, total, since]
      properties:
        node: {type: string, description: the other one; "" when it is not known}
        sending: {type: boolean, description: else this node receives it}
        bytes: {type: integer, description: so far}
        total: {type: integer, description: '0: not known yet'}
        since: {type: string, format: date-time}
    Syncs:
      type: object
      required: [slow, recent, median_ms, longest_ms, count, total_seconds, buckets]
      properties:
        slow:
          type: boolean
          description: the median reached 100 ms, and is not yet below 50
        recent:
          type: integer
          description: how many of the last 16 syncs were in the last 30 s
        median_ms: {type: number, description: 'the median of those, in milliseconds'}
        longest_ms: {type: number, description: the longest of those}
        count: {type: integer, description: since the node started}
        total_seconds: {type: number, description: that all of them took}
        buckets:
          type: array
          items: {$ref: '#/components/schemas/TimeBucket'}
          description: a cumulative histogram of all of them
    TimeBucket:
      type: object
      required: [seconds, count]
      properties:
        seconds: {type: number}
        count: {type: integer}
    Times:
      type: object
      required: [count, total_seconds, buckets]
      properties:
        count: {type: integer}
        total_seconds: {type: number}
        buckets:
          type: array
          items: {$ref: '#/components/schemas/TimeBucket'}
    Token:
      type: object
      required: [token, expires_at]
      properties:
        token: {type: string, description: 'lets one node join, once'}
        expires_at: {type: string, format: date-time}
    Transferred:
      type: object
      required: [leader]
      properties:
        leader: {type: string, description: the id of the node that leads now}
    Web:
      type: object
      required: [mode, script, processes, ready, busy, waiting, requests, restarts, crashes, failed_starts, last_error,
        last_error_at]
      properties:
        mode:
          type: string
          description: '"classic" or "worker"; "" in a node built without PHP'
        script: {type: string, description: absolute path of the worker; "" in classic mode}
        processes: {type: integer, description: as configured}
        ready:
          type: integer
          description: 'processes that can answer: their worker, if any, has started'
        busy: {type: integer, description: processes that answer a request}
        waiting: {type: integer, description: requests that wait for a process}
        requests: {type: integer, description: that PHP answers or has answered}
        failures:
          type: integer
          description: pages that got a 5xx, or were cut off; absent from an older node, and in a node built without PHP
        restarts: {type: integer, description: 'of the worker, which ended by itself or by exit'}
        crashes:
          type: integer
          description: exits of the worker by a fatal error, or with a status
        failed_starts: {type: integer, description: exits of the worker before it asked for a request}
        last_error: {type: string, description: why it did not start; "" if it always did}
        last_error_at:
          type: [string, 'null']
          format: date-time
          description: null if it always did
        threads: {type: integer, deprecated: true}
        max_processes: {type: integer, description: 'it grows to so many under load; processes is the least'}
        current_processes: {type: integer, description: that are ready now}
    Worker:
      type: object
      required: [name, script, queues, processes, waiting, running, restarts, last_error, last_error_at, stalled]
      properties:
        name: {type: string}
        script: {type: string, description: absolute path}
        queues:
          type: array
          items: {type: string}
          description: the most urgent first
        processes: {type: integer, description: as configured}
        waiting: {type: integer, description: processes that wait for a job}
        running: {type: integer, description: processes in an attempt}
        restarts: {type: integer, description: 'of its script, since the node started'}
        last_error: {type: string, description: why the script last ended; "" if it never failed}
        last_error_at:
          type: [string, 'null']
          format: date-time
          description: null if it never failed
        stalled: {type: boolean, description: its script has not asked for a job for 10 s}
        threads: {type: integer, deprecated: true}
        host: {type: string, deprecated: true}
        max_processes: {type: integer, description: 'it grows to so many under load; processes is the least'}
        current_processes: {type: integer, description: that are ready now}
        reload_restarts: {type: integer, description: those of restarts that a reload has caused}
    Identity:
      type: object
      required: [name, role, session, tokens]
      properties:
        name: {type: string}
        role: {type: string, enum: ['', app, read, operate, admin], description: empty if the caller must sign in}
        session: {type: boolean, description: the caller can sign out}
        tokens: {type: boolean, description: the node has tokens to sign in with; false on the node's socket}
    SignIn:
      type: object
      additionalProperties: false
      description: Exactly one of the two.
      properties:
        token: {type: string, minLength: 1}
        code: {type: string, minLength: 1, description: The code of a link.}
    Session:
      type: object
      required: [secret, name, role, expires_at]
      properties:
        secret: {type: string, description: is sent like a token}
        name: {type: string}
        role: {type: string, enum: [read, operate]}
        expires_at: {type: string, format: date-time}
    SignedOut:
      type: object
      required: [signed_out]
      properties:
        signed_out: {type: boolean, description: false if the caller had no session}
    Link:
      type: object
      required: [code, role, expires_at, dashboard, listen, open]
      properties:
        code: {type: string, description: 'signs in once, at this node'}
        role: {type: string, enum: [read, operate]}
        expires_at: {type: string, format: date-time}
        dashboard: {type: string, description: 'its URL, if no proxy or tunnel is in between'}
        listen: {type: string, description: the address that the endpoint is bound to}
        open: {type: boolean, description: nobody needs to sign in there}
    ChangedJobs:
      type: object
      required: [count, skipped, scanned, total, next_cursor, until]
      properties:
        count: {type: integer, description: of this request alone}
        skipped: {type: integer, description: 'they had left their state, or another job has their unique key'}
        scanned: {type: integer, description: jobs that this request has read}
        total: {type: integer, description: jobs in the queues and states that are searched}
        next_cursor: {type: [string, 'null'], description: 'null: the search is over'}
        until: {type: string}
        since: {type: string, format: date-time, description: 'that filter as a time, for the next requests'}
        before: {type: string, format: date-time, description: likewise}
    CountedJobs:
      type: object
      required: [count, scanned, total, next_cursor, until]
      properties:
        count: {type: integer, description: of this request alone}
        scanned: {type: integer, description: jobs that this request has read}
        total: {type: integer, description: jobs in the queues and states that are searched}
        next_cursor: {type: [string, 'null'], description: 'null: the search is over'}
        until: {type: string, description: 'the moment that is counted, for a change of these jobs'}
        since: {type: string, format: date-time, description: 'that filter as a time, for the next requests'}
        before: {type: string, format: date-time, description: likewise}
        contents: {$ref: '#/components/schemas/JobContents'}
    JobContents:
      type: object
      description: What the jobs of one request are. Each list has the 50 most frequent of the first 1,000 texts.
      required: [reasons, messages, names, queues, sleeping, awaiting_signal]
      properties:
        sleeping: {type: integer, description: delayed jobs that sleep between their steps}
        awaiting_signal: {type: integer, description: delayed jobs that wait for a signal}
        reasons:
          type: array
          items: {$ref: '#/components/schemas/JobShare'}
          description: the groups of failed jobs, with ‹…› for every value
        messages:
          type: array
          items: {$ref: '#/components/schemas/JobShare'}
          description: the first lines of their reasons
        names:
          type: array
          items: {$ref: '#/components/schemas/JobShare'}
        queues:
          type: array
          items: {$ref: '#/components/schemas/JobShare'}
    JobShare:
      type: object
      required: [text, count]
      properties:
        text: {type: string}
        count: {type: integer}
    FoundJob:
      type: object
      required: [id, queue, state, name, tags, priority, payload, payload_bytes, pushed_at, due_at, reserved_at,
        ended_at, attempts, max_attempts, reason, stopping, group, waits_for, stopped, original_id, step_count, awaits]
      properties:
        id: {type: string}
        queue: {type: string}
        state: {type: string}
        name: {type: string}
        tags: {type: array, items: {type: string}}
        priority: {type: integer}
        payload: {type: string, description: the first 4 KiB}
        payload_bytes: {type: integer}
        pushed_at: {type: string, format: date-time}
        due_at: {type: [string, 'null'], format: date-time}
        reserved_at: {type: [string, 'null'], format: date-time}
        ended_at: {type: [string, 'null'], format: date-time}
        attempts: {type: integer}
        max_attempts: {type: integer, description: 'its own, or else that of its queue; 0: unlimited'}
        reason: {type: string, description: 'the first line, up to 512 bytes'}
        stopping: {type: boolean}
        stopped: {type: boolean, description: 'its state is completed, but it was deleted while it ran'}
        original_id: {type: string, description: the first of its chain of retries}
        group: {type: string, description: '"": it has none'}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
        step_count: {type: integer}
        awaits:
          type: [object, 'null']
          description: the sleep or the signal for which it is delayed
          required: [kind, name]
          properties:
            kind: {type: string, description: sleep or signal}
            name: {type: string}
    FoundJobs:
      type: object
      required: [jobs, scanned, total, next_cursor]
      properties:
        jobs:
          type: array
          items: {$ref: '#/components/schemas/FoundJob'}
        scanned: {type: integer, description: jobs that this request has read}
        total: {type: integer, description: jobs in the queues and states that are searched}
        next_cursor: {type: [string, 'null'], description: 'null: the search is over'}
    JobChange:
      type: object
      additionalProperties: false
      required: [state]
      description: The filters of /api/v1/jobs.
      properties:
        state: {type: string, enum: [ready, delayed, reserved, failed, completed]}
        queue: {type: string, minLength: 1}
        id: {type: string, minLength: 1}
        name: {type: string, minLength: 1}
        tag: {type: string, minLength: 1}
        group: {type: string, minLength: 1}
        text: {type: string, minLength: 1}
        error: {type: string, minLength: 1}
        reason: {type: string, minLength: 1}
        name_contains: {type: string, minLength: 1}
        since: {type: string, minLength: 1, description: 'Beside until or cursor, it must be a time.'}
        before: {type: string, minLength: 1, description: Likewise.}
        q: {type: string, minLength: 1}
        unnamed: {type: [string, boolean]}
        from_start: {type: [string, boolean], description: 'Only for a retry: the jobs do their steps again.'}
        until:
          type: string
          description: From an answer of /api/v1/jobs/count; by default now. Jobs that entered their state later
            stay. With it, a request whose answer was lost may be sent again.
        cursor: {type: [string, 'null'], description: The next_cursor of the previous answer.}
    JobReason:
      type: object
      required: [key, reason, count, oldest_at, newest_at, label]
      properties:
        key: {type: string, description: for the filter reason}
        reason: {type: string, description: the first line of a recent one}
        label: {type: string, description: 'what the reasons share, with ‹…› where they differ'}
        count: {type: integer}
        oldest_at: {type: string, format: date-time}
        newest_at: {type: string, format: date-time}
    JobReasons:
      type: object
      required: [reasons, other, at, complete]
      properties:
        reasons:
          type: array
          items: {$ref: '#/components/schemas/JobReason'}
          description: the 200 most frequent
        other: {type: integer, description: failed jobs in none of them}
        at: {type: string, format: date-time}
        complete: {type: boolean, description: 'false: the next request counts on'}
    HistoryRow:
      type: object
      required: [name, queue, pushed, done, failed, released, postponed, wait_p50, wait_p95, run_p50, run_p95]
      properties:
        name: {type: string}
        queue: {type: string, description: empty for a name}
        pushed: {type: integer, description: new jobs and retries of failed ones}
        done: {type: integer, description: acked jobs}
        failed: {type: integer, description: jobs that failed or expired}
        released: {type: integer, description: attempts that ended without ack or fail}
        postponed: {type: integer, description: deliveries that spent no attempt}
        wait_p50: {type: [number, 'null'], description: the median of the seconds from ready to started}
        wait_p95: {type: [number, 'null'], description: their 95th percentile}
        run_p50: {type: [number, 'null'], description: the median of the seconds that an attempt ran}
        run_p95: {type: [number, 'null'], description: their 95th percentile}
    HistoryTable:
      type: object
      required: [seconds, total, other, rows]
      properties:
        seconds: {type: integer, description: of the range that the node has recorded}
        total: {$ref: '#/components/schemas/HistoryRow'}
        other:
          oneOf: [{$ref: '#/components/schemas/HistoryRow'}, {type: 'null'}]
          description: all that has no row
        rows:
          type: array
          items: {$ref: '#/components/schemas/HistoryRow'}
          description: the busiest first
    Mark:
      type: object
      required: [at, kind]
      properties:
        at: {type: integer, description: unix seconds}
        kind: {type: string, enum: [start, reload]}
    Plot:
      type: object
      description: Each list has a value for each step, or null if the node has none. The last step is not over yet.
      required: [from, step, pushed, done, failed, released, postponed, waiting, wait_p50, wait_p95, run_p50, run_p95,
        marks, tracked]
      properties:
        from: {type: integer, description: the beginning of the first step in unix seconds}
        step: {type: integer, description: seconds}
        pushed:
          type: array
          items: {type: [integer, 'null']}
          description: new jobs and retries of failed ones
        done:
          type: array
          items: {type: [integer, 'null']}
          description: acked jobs
        failed:
          type: array
          items: {type: [integer, 'null']}
          description: jobs that failed or expired
        released:
          type: array
          items: {type: [integer, 'null']}
          description: attempts that ended without ack or fail
        postponed:
          type: array
          items: {type: [integer, 'null']}
          description: deliveries that spent no attempt
        waiting:
          type: array
          items: {type: [integer, 'null']}
          description: the most ready jobs in a sample; null for a name
        wait_p50:
          type: array
          items: {type: [number, 'null']}
          description: the median of the seconds from ready to started
        wait_p95:
          type: array
          items: {type: [number, 'null']}
          description: their 95th percentile
        run_p50:
          type: array
          items: {type: [number, 'null']}
          description: the median of the seconds that an attempt ran
        run_p95:
          type: array
          items: {type: [number, 'null']}
          description: their 95th percentile
        marks:
          type: array
          items: {$ref: '#/components/schemas/Mark'}
          description: of this node
        tracked: {type: boolean, description: false if the queue or name has had no job or is not among the busiest}
    Activity:
      type: object
      required: [pid, state, job]
      properties:
        pid: {type: integer, description: '0: it has none yet, or the node does the work itself'}
        state: {type: string, description: '"waiting", "running", "starting" or "draining"'}
        job: {oneOf: [{$ref: '#/components/schemas/RunningJob'}, {type: 'null'}]}
    AppList:
      type: object
      required: [apps, unanswered]
      properties:
        apps:
          type: array
          items: {$ref: '#/components/schemas/AppSize'}
          description: 'in the order of the configuration'
        unanswered:
          type: array
          items: {type: string}
          description: 'nodes whose sockets are not counted'
    AppSize:
      type: object
      required: [id, connections, channels, estimated]
      properties:
        id: {type: string}
        connections: {type: integer}
        channels: {type: integer, description: 'with a subscriber'}
        estimated: {type: boolean, description: 'channels may be off by a few percent'}
    Channel:
      type: object
      required: [name, kind, subscribers, users]
      properties:
        name: {type: string}
        kind: {type: string, description: '"public", "private", "presence" or "encrypted"'}
        subscribers: {type: integer}
        users: {type: [integer, 'null'], description: 'null unless it is a presence channel'}
    ChannelList:
      type: object
      required: [channels, total, estimated, unanswered]
      properties:
        channels:
          type: array
          items: {$ref: '#/components/schemas/Channel'}
          description: 'the largest first'
        total: {type: integer, description: 'that match'}
        estimated: {type: boolean, description: 'total may be off by a few percent'}
        unanswered:
          type: array
          items: {type: string}
          description: 'nodes whose sockets are not counted'
    Finding:
      type: object
      required: [check, level, text, advice]
      properties:
        check: {type: string}
        level: {type: string, description: '"ok", "warning" or "problem"'}
        text: {type: string}
        advice: {type: string, description: 'what to do; "" for ok'}
    Findings:
      type: object
      required: [at, findings]
      properties:
        at: {type: string, format: date-time}
        findings:
          type: array
          items: {$ref: '#/components/schemas/Finding'}
          description: 'the most basic first'
    NodeList:
      type: object
      required: [nodes]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeView'}
          description: 'sorted by id'
    NodeView:
      type: object
      required: [id, name, address, voter, worker, leader, self, up, last_heard_at, applied_index, lag, round_trip_ms,
        clock_offset_ms, error, report]
      properties:
        id: {type: string}
        name: {type: string, description: 'what people call it; "" when it is not known'}
        address: {type: string, description: 'host:port of its cluster port; "" on a node without one'}
        voter: {type: boolean}
        worker: {type: boolean, description: 'it joined as one, and never votes'}
        credential: {type: string, description: the name of that with which a worker node has joined}
        leader: {type: boolean}
        self: {type: boolean, description: 'it is the node that answers'}
        up: {type: boolean, description: 'the connection to it is up, or it is the node that answers'}
        last_heard_at:
          type: [string, 'null']
          format: date-time
          description: 'null: never, or the node that answers'
        applied_index: {type: integer, description: 'last index that it has reported as applied'}
        lag: {type: integer, description: 'entries behind the commit index, as far as this node knows'}
        round_trip_ms: {type: number, description: 'of the connection, in milliseconds; 0: not measured'}
        clock_offset_ms:
          type: [number, 'null']
          description: 'from the median of the voters'' clocks; null: not known'
        error: {type: string, description: 'why there is no report'}
        report: {oneOf: [{$ref: '#/components/schemas/Report'}, {type: 'null'}]}
    OldestWait:
      type: object
      required: [queue, since, waits_for]
      properties:
        queue: {type: string}
        since: {type: string, format: date-time, description: 'the waiting_since of that queue'}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
    Overview:
      type: object
      required: [at, node, ready, reason, jobs, queues, oldest, unserved, notes, nodes, schedules, processes, names,
        locks, limits, reloaded_at, pages, outboxes]
      properties:
        at: {type: string, format: date-time, description: 'when it was made'}
        node: {$ref: '#/components/schemas/OverviewNode'}
        ready: {type: boolean}
        reason: {type: string, description: 'why the node is not ready'}
        jobs: {$ref: '#/components/schemas/OverviewJobs'}
        queues: {$ref: '#/components/schemas/OverviewQueues'}
        oldest:
          oneOf: [{$ref: '#/components/schemas/OldestWait'}, {type: 'null'}]
          description: 'of the queues that are not paused; null: no job is ready'
        unserved:
          type: array
          items: {type: string}
          description: 'the first queues with ready jobs that no worker takes'
        notes:
          type: array
          items: {type: string}
        nodes: {$ref: '#/components/schemas/OverviewNodes'}
        schedules: {$ref: '#/components/schemas/OverviewSchedules'}
        processes: {$ref: '#/components/schemas/Processes', description: 'on the nodes that answer'}
        names: {type: boolean, description: 'the feature level lets jobs have names'}
        locks: {type: boolean, description: 'the feature level has locks and values'}
        limits: {type: boolean, description: 'the feature level has groups and limits'}
        reloaded_at: {type: string, format: date-time, description: 'the last reload or start of the node that answers'}
        pages: {$ref: '#/components/schemas/RecentPages'}
        outboxes: {$ref: '#/components/schemas/OutboxList', description: 'the first ten of them'}
    Route:
      type: object
      required: [method, route, guessed]
      properties:
        method: {type: string, description: 'a standard one, or OTHER'}
        route: {type: string, description: 'such as /orders/{order}'}
        guessed: {type: boolean, description: 'from the path, because the page has named no route'}
    PageSums:
      type: object
      required: [requests, failed, p50, p95]
      properties:
        requests: {type: integer}
        failed: {type: integer}
        p50: {type: [number, 'null'], description: 'seconds; null: there was no page'}
        p95: {type: [number, 'null'], description: 'seconds; null: there was no page'}
    RouteSums:
      type: object
      required: [method, route, guessed, requests, failed, p50, p95]
      properties:
        method: {type: string, description: 'a standard one, or OTHER'}
        route: {type: string, description: 'such as /orders/{order}'}
        guessed: {type: boolean, description: 'from the path, because the page has named no route'}
        requests: {type: integer}
        failed: {type: integer}
        p50: {type: [number, 'null'], description: 'seconds; null: there was no page'}
        p95: {type: [number, 'null'], description: 'seconds; null: there was no page'}
    NodeSums:
      type: object
      required: [node, since, requests, failed, p50, p95]
      properties:
        node: {type: string}
        since: {type: string, format: date-time}
        requests: {type: integer}
        failed: {type: integer}
        p50: {type: [number, 'null'], description: 'seconds; null: there was no page'}
        p95: {type: [number, 'null'], description: 'seconds; null: there was no page'}
    MissingNode:
      type: object
      required: [node, reason]
      properties:
        node: {type: string}
        reason: {type: string}
    PageError:
      type: object
      required: [at, node, method, route, guessed, status, message]
      properties:
        at: {type: string, format: date-time}
        node: {type: string}
        method: {type: string, description: 'a standard one, or OTHER'}
        route: {type: string, description: 'such as /orders/{order}'}
        guessed: {type: boolean, description: 'from the path, because the page has named no route'}
        status: {type: integer, description: 'below 500 if the answer had begun before the page broke off'}
        message: {type: string, description: 'empty: the page gave no reason'}
    PageList:
      type: object
      required: [since, total, routes, other, errors, nodes, missing]
      properties:
        since: {type: string, format: date-time, description: 'where the figures begin; the earliest of the nodes'}
        total: {$ref: '#/components/schemas/PageSums'}
        routes:
          type: array
          items: {$ref: '#/components/schemas/RouteSums'}
          description: 'those with most failures first, and then the busiest; at most 250'
        other:
          oneOf: [{$ref: '#/components/schemas/PageSums'}, {type: 'null'}]
          description: 'all that has no row; null: there is nothing'
        errors:
          type: array
          items: {$ref: '#/components/schemas/PageError'}
          description: 'the latest first; at most 100, and 5 of a route'
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeSums'}
        missing:
          type: array
          items: {$ref: '#/components/schemas/MissingNode'}
          description: 'the members whose pages are not counted here'
    RecentPages:
      type: object
      required: [seconds, requests, failed, p50, p95, failed_since_reload, failing, worst, missing]
      properties:
        seconds: {type: integer, description: 'how far the sums look back'}
        requests: {type: integer}
        failed: {type: integer}
        p50: {type: [number, 'null'], description: 'seconds; null: there was no page'}
        p95: {type: [number, 'null'], description: 'seconds; null: there was no page'}
        failed_since_reload: {type: integer, description: 'since the last reload of each node, however long ago'}
        failing: {type: integer, description: 'the failed pages that are in both counts'}
        worst:
          oneOf: [{$ref: '#/components/schemas/Route'}, {type: 'null'}]
          description: 'it has most of those; null: none is known'
        missing:
          type: array
          items: {$ref: '#/components/schemas/MissingNode'}
          description: 'the members whose pages are not counted here'
    PageHistory:
      type: object
      required: [from, step, requests, failed, p50, p95, missing, marks]
      properties:
        from: {type: integer, description: 'the beginning of the first step, unix seconds'}
        step: {type: integer, description: seconds}
        requests:
          type: array
          items: {type: [integer, 'null']}
          description: 'null: no node that has answered ran then'
        failed:
          type: array
          items: {type: [integer, 'null']}
        p50:
          type: array
          items: {type: [number, 'null']}
          description: 'seconds; null: there was no page'
        p95:
          type: array
          items: {type: [number, 'null']}
        missing:
          type: array
          items: {$ref: '#/components/schemas/MissingNode'}
          description: 'the members whose pages are not counted here'
        marks:
          type: array
          items: {$ref: '#/components/schemas/Mark'}
          description: 'of the node that answers'
    OverviewJobs:
      type: object
      required: [ready, delayed, reserved, failed, completed]
      properties:
        ready: {type: integer}
        delayed: {type: integer}
        reserved: {type: integer}
        failed: {type: integer}
        completed: {type: integer}
    OverviewNode:
      type: object
      required: [id, name, mode, version]
      properties:
        id: {type: string}
        name: {type: string}
        mode: {type: string}
        version: {type: string}
    OverviewNodes:
      type: object
      required: [total, down, silent, leader]
      properties:
        total: {type: integer}
        down:
          type: array
          items: {type: string}
        silent:
          type: array
          items: {type: string}
          description: 'they are connected, but gave no report'
        leader: {type: string, description: '"": none is known'}
    OverviewQueues:
      type: object
      required: [total, paused, paused_total, limited, limited_total]
      properties:
        total: {type: integer}
        paused:
          type: array
          items: {type: string}
          description: 'the first of them'
        paused_total: {type: integer}
        limited:
          type: array
          items: {$ref: '#/components/schemas/LimitedQueue'}
          description: 'the first of those that are not paused, yet may start no ready job'
        limited_total: {type: integer}
    LimitedQueue:
      type: object
      required: [queue, waits_for]
      properties:
        queue: {type: string}
        waits_for:
          type: string
          description: 'why ready jobs may not start: pause, hold, concurrency, rate, group_hold, group_concurrency,
            group_rate, or ""'
    OverviewSchedules:
      type: object
      required: [total, paused, failing, failing_total, paused_names, missed]
      properties:
        total: {type: integer}
        paused: {type: integer}
        failing:
          type: array
          items: {type: string}
          description: 'the first of those whose last run has failed'
        failing_total: {type: integer}
        paused_names:
          type: array
          items: {type: string}
          description: 'the first of those that are paused'
        missed:
          type: array
          items: {type: string}
          description: 'the first of those with missed slots that can be back-filled'
    Processes:
      type: object
      required: [total, running]
      properties:
        total: {type: integer}
        running: {type: integer, description: 'those in an attempt'}
    Report:
      type: object
      required: [version, started_at, ready, reason, notes, storage, workers, processes, pools, web, hub, cut]
      properties:
        version: {type: string}
        started_at: {type: string, format: date-time}
        ready: {type: boolean}
        reason: {type: string, description: 'why it is not ready'}
        notes:
          type: array
          items: {type: string}
        storage: {$ref: '#/components/schemas/StorageReport'}
        workers:
          type: array
          items: {$ref: '#/components/schemas/WorkerReport'}
        processes:
          $ref: '#/components/schemas/Processes'
          description: 'of all workers, also those that are not listed'
        pools:
          type: array
          items: {$ref: '#/components/schemas/Pool'}
        web: {$ref: '#/components/schemas/Web'}
        hub: {oneOf: [{$ref: '#/components/schemas/Hub'}, {type: 'null'}]}
        cut: {type: boolean, description: 'there are more workers, processes or pools than a report can hold'}
        usage: {$ref: '#/components/schemas/Usage'}
    RunningJob:
      type: object
      required: [queue, id, name, attempt, since]
      properties:
        queue: {type: string}
        id: {type: string}
        name: {type: string}
        attempt: {type: integer, description: 'the first is 1'}
        since: {type: string, format: date-time}
    StorageReport:
      type: object
      required: [file_bytes, log_bytes, disk_free_bytes, min_free_bytes, low_space, sync_median_ms, slow]
      properties:
        file_bytes: {type: integer}
        log_bytes: {type: integer}
        disk_free_bytes: {type: integer}
        min_free_bytes: {type: integer}
        low_space: {type: boolean}
        sync_median_ms: {type: number}
        slow: {type: boolean}
    Upcoming:
      type: object
      required: [from, step, schedules]
      properties:
        from: {type: integer, description: 'unix seconds'}
        step: {type: integer, description: 'seconds'}
        schedules:
          type: array
          items: {$ref: '#/components/schemas/UpcomingSlots'}
    UpcomingSlots:
      type: object
      required: [name, count, more, quarters]
      properties:
        name: {type: string}
        count: {type: integer}
        more: {type: boolean, description: 'count is a lower bound'}
        quarters: {type: string, description: 'a character for each step: 1 if it has a slot, else 0'}
    WorkerReport:
      type: object
      required: [name, script, queues, processes, waiting, running, restarts, last_error, last_error_at, stalled,
        kind, schedule, list]
      properties:
        name: {type: string}
        script: {type: string, description: 'absolute path'}
        queues:
          type: array
          items: {type: string}
          description: 'the most urgent first'
        processes: {type: integer, description: 'as configured'}
        waiting: {type: integer, description: 'processes that wait for a job'}
        running: {type: integer, description: 'processes in an attempt'}
        restarts: {type: integer, description: 'of its script, since the node started'}
        last_error: {type: string, description: 'why the script last ended; "" if it never failed'}
        last_error_at: {type: [string, 'null'], format: date-time, description: 'null if it never failed'}
        stalled: {type: boolean, description: 'its script has not asked for a job for 10 s'}
        kind: {type: string, description: '"worker", "schedule", "reserve" (pogo_queue_reserve) or "node"'}
        schedule: {type: string, description: 'its name, for that kind'}
        list:
          type: array
          items: {$ref: '#/components/schemas/Activity'}
          description: 'sorted by pid'
        max_processes: {type: integer, description: 'it grows to so many under load; processes is the least'}
        current_processes: {type: integer, description: that are ready now}
        reload_restarts: {type: integer, description: those of restarts that a reload has caused}
    NoticeList:
      type: object
      required: [configured, open]
      properties:
        configured: {type: boolean, description: this node has a webhook for notices}
        open:
          type: array
          items: {$ref: '#/components/schemas/Notice'}
          description: the oldest first, as of a few seconds ago; also without a webhook
    Notice:
      type: object
      required: [kind, subject, since, text]
      properties:
        kind:
          type: string
          enum: [wait, failures, schedule_failed, schedule_missed, state_differs, certificate_failed, page_failures,
            outbox_trouble]
        subject: {type: string, description: 'such as a queue or an outbox; empty: the summary of those beyond five'}
        since: {type: string, format: date-time}
        text: {type: string, description: plain text}
    OnePush:
      type: object
      required: [queue, payload]
      properties:
        queue: {type: string}
        payload: {type: string, description: UTF-8. It is delivered as it is.}
        options: {$ref: '#/components/schemas/PushOptions'}
    PushEach:
      type: object
      required: [pushes]
      properties:
        pushes:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/OnePush'}
          description: Together they may have 15 MiB and 4,000 tags.
    PushResults:
      type: object
      required: [ok, code, results]
      properties:
        ok: {type: boolean, description: All pushes are accepted.}
        code: {type: integer, description: 'The result code of the first push that is refused, or 1.'}
        message: {type: string, description: About that push.}
        results:
          type: array
          items: {$ref: '#/components/schemas/PushResult'}
          description: In the order of the pushes.
    PushResult:
      type: object
      required: [ok, code]
      properties:
        ok: {type: boolean}
        code: {type: integer}
        id: {type: string}
        duplicate: {type: boolean}
        message: {type: string}
        invalid: {type: boolean, description: 'An option is wrong, so no repeat can help.'}
    OutboxList:
      type: object
      required: [outboxes, total, troubled, now]
      properties:
        outboxes:
          type: array
          items: {$ref: '#/components/schemas/Outbox'}
          description: Those with trouble first, then by name.
        total: {type: integer}
        troubled: {type: integer}
        now: {type: string, format: date-time, description: 'Cluster time, from which the ages count.'}
    Outbox:
      type: object
      required: [name, waiting, refused, refusal, oldest_age, sweeper, swept_ago, stale, receipts, trouble, problem,
        advice]
      properties:
        name: {type: string}
        waiting: {type: integer, description: Rows at the last sweep.}
        refused: {type: integer, description: Those of them whose last push was refused.}
        refusal: {type: string, description: Why one of them was refused.}
        oldest_age:
          type: [number, 'null']
          description: Seconds. It goes on growing after the last sweep. It is null if no row waits, and if a stale
            report had only rows that were being pushed.
        sweeper: {type: string, description: Who has reported last. Empty if nobody has.}
        swept_ago: {type: [number, 'null'], description: 'Seconds; null: never.'}
        stale: {type: boolean, description: 'It has had no sweep for 15 seconds, so it may have other rows by now.'}
        receipts: {type: integer}
        trouble:
          type: string
          description: Empty, `piled_up` (the oldest row has waited for longer than `[notices] outbox_wait`), or
            `unswept` (it is in use, and has had no sweep for three minutes).
        problem: {type: string, description: The trouble in words.}
        advice: {type: string}
    OutboxRemoval:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 256}
    RemovedOutbox:
      type: object
      required: [name, receipts]
      properties:
        name: {type: string}
        receipts: {type: integer, description: How many went with it.}
    OutboxLook:
      type: object
      required: [outbox]
      properties:
        outbox: {type: string, minLength: 1, maxLength: 256}
    OutboxLooked:
      type: object
      required: [ok, code, round, sweeper, swept_ago]
      properties:
        ok: {const: true}
        code: {const: 1}
        round: {type: integer}
        sweeper: {type: string, description: Who has the lease. Empty if nobody has.}
        swept_ago: {type: [number, 'null'], description: 'Seconds; null: never.'}
    OutboxPush:
      type: object
      required: [outbox, round, keys, pushes]
      properties:
        outbox: {type: string, minLength: 1, maxLength: 256}
        round: {type: integer, minimum: 0, description: From before the rows were read.}
        keys:
          type: array
          items: {type: string, minLength: 1, maxLength: 256}
          description: One for each push. A key must be unique among all outboxes.
        pushes:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/OnePush'}
          description: Together they may have 15 MiB and 4,000 tags.
    OutboxSweep:
      type: object
      required: [outbox, sweeper]
      properties:
        outbox: {type: string, minLength: 1, maxLength: 256}
        sweeper: {type: string, minLength: 1, maxLength: 256}
        waiting: {type: integer, minimum: 0}
        refused: {type: integer, minimum: 0}
        oldest: {type: number, description: 'The age of the oldest row, in seconds.'}
        refusal: {type: string, description: 'Why a row was refused. The first 1,000 bytes are kept.'}
    OutboxSwept:
      type: object
      required: [ok, code, leased]
      properties:
        ok: {const: true}
        code: {const: 1}
        leased: {type: boolean, description: 'false: another sweeper has the outbox, and the report was dropped.'}
    OutboxReceiptsQuery:
      type: object
      required: [outbox]
      properties:
        outbox: {type: string, minLength: 1, maxLength: 256}
        older_than: {type: number, description: Seconds.}
    OutboxReceipts:
      type: object
      required: [ok, code, keys, up_to, more]
      properties:
        ok: {const: true}
        code: {const: 1}
        keys:
          type: array
          items: {type: string}
        up_to: {type: integer, description: Send it to forget these receipts.}
        more: {type: boolean, description: The page is full.}
    OutboxForget:
      type: object
      required: [outbox, up_to]
      properties:
        outbox: {type: string, minLength: 1, maxLength: 256}
        up_to: {type: integer, minimum: 0}
    OutboxForgotten:
      type: object
      required: [ok, code, count]
      properties:
        ok: {const: true}
        code: {const: 1}
        count: {type: integer}
    KVSize:
      type: object
      required: [keys, bytes]
      properties:
        keys: {type: integer}
        bytes: {type: integer}
    KVStatus:
      type: object
      required: [locks, values, capacity, waiters, totals]
      properties:
        locks: {$ref: '#/components/schemas/KVSize'}
        values: {$ref: '#/components/schemas/KVSize'}
        capacity: {$ref: '#/components/schemas/KVSize', description: 'of each of the two'}
        waiters: {type: integer, description: 'calls that wait for a lock on this node'}
        totals: {$ref: '#/components/schemas/KVTotals'}
    KVTotals:
      type: object
      required: [acquired, contended, expired, orphaned, forced, full]
      properties:
        acquired: {type: integer, description: 'locks that were taken'}
        contended: {type: integer, description: 'tries that found their lock held'}
        expired: {type: integer, description: 'locks whose time to live has ended'}
        orphaned: {type: integer, description: 'tied locks whose session has ended'}
        forced: {type: integer, description: 'locks that were released without their owner'}
        full: {type: integer, description: 'writes that were refused for the capacity'}
    Lock:
      type: object
      required: [name, owner, fence, since, expires_in, node, tied, origin]
      properties:
        name: {type: string}
        owner: {type: string}
        fence: {type: integer, description: 'each holder has a higher one'}
        since: {type: string, format: date-time}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never'}
        node: {type: string, description: 'id of the node through which it was taken'}
        tied: {type: boolean, description: 'it is freed when the handler of its job has ended'}
        holder:
          type: string
          description: 'only in the list: whether what took it is running, has ended, or is unknown'
        origin:
          type: [object, 'null']
          description: 'what has taken it; null: not known'
          required: [kind, name, queue, id]
          properties:
            kind: {type: string, description: 'page, job, schedule, command or api'}
            name: {type: string, description: 'method and path, or the name of the job, schedule, script or token'}
            queue: {type: string, description: 'of the job that took it; otherwise ""'}
            id: {type: string, description: 'of the job that took it; otherwise ""'}
    LockAcquire:
      type: object
      additionalProperties: false
      required: [name, owner]
      properties:
        name: {type: string}
        owner: {type: string}
        ttl: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds from now; 0: for ever.'}
        wait: {type: number, minimum: 0, maximum: 86400, description: 'Seconds; more than 20 count as 20.'}
    LockAcquired:
      type: object
      required: [ok, code, expires_in, clock, fence, tied]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never, or there is nothing'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
        fence: {type: integer, description: 'the fencing number of the holder; 0: the lock was free'}
        tied: {type: boolean, description: 'never over HTTP'}
    LockChanged:
      type: object
      required: [ok, code, expires_in, clock, fence]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never, or there is nothing'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
        fence: {type: integer, description: 'the fencing number of the holder; 0: the lock was free'}
    LockForceRelease:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
        fence: {type: integer, minimum: 1, description: Only the holder with this fencing number.}
    LockHeld:
      type: object
      required: [ok, code, clock]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        lock: {$ref: '#/components/schemas/Lock'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
    LockPage:
      type: object
      required: [locks, cursor, now]
      properties:
        locks:
          type: array
          items: {$ref: '#/components/schemas/Lock'}
          description: sorted by name; it may be short or empty although there is a cursor
        cursor: {type: string, description: 'for the next page; "": this is the last'}
        now: {type: string, format: date-time, description: cluster time}
    LockRefresh:
      type: object
      additionalProperties: false
      required: [name, owner, ttl]
      properties:
        name: {type: string}
        owner: {type: string}
        ttl: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds from now; 0: for ever.'}
    LockRelease:
      type: object
      additionalProperties: false
      required: [name, owner]
      properties:
        name: {type: string}
        owner: {type: string}
    Value:
      type: object
      required: [ok, code, expires_in, clock]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never, or there is nothing'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
        value: {type: string}
    ValueChanged:
      type: object
      required: [ok, code, expires_in, clock]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never, or there is nothing'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
    ValueClear:
      type: object
      additionalProperties: false
      properties:
        prefix: {type: string, description: 'Without it, all values.'}
    ValueCounted:
      type: object
      required: [ok, code, expires_in, clock, count]
      properties:
        ok: {type: boolean}
        code: {type: integer, description: '1: done; 7: the condition does not hold'}
        message: {type: string, description: 'only with "condition not met" (7)'}
        expires_in: {type: [number, 'null'], description: 'seconds; null: never, or there is nothing'}
        clock: {type: integer, description: 'when it was decided, in milliseconds of cluster time without its jumps'}
        count: {type: integer, description: 'the value of the counter'}
    ValueDelete:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string}
        expected: {type: [string, 'null'], description: 'Only if the key has this value.'}
    ValueExtend:
      type: object
      additionalProperties: false
      required: [key, ttl]
      properties:
        key: {type: string}
        ttl: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds from now; 0: for ever.'}
        expected: {type: [string, 'null'], description: 'Only if the key has this value.'}
    ValueIncrement:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string}
        by: {type: integer, default: 1}
        ttl: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds from now; 0: for ever.'}
        limit: {type: [integer, 'null'], description: 'The greatest sum.'}
    ValuePut:
      type: object
      additionalProperties: false
      required: [key, value]
      properties:
        key: {type: string}
        value: {type: string}
        ttl: {type: number, minimum: 0, maximum: 315360000, description: 'Seconds from now; 0: for ever.'}
    ValuesCleared:
      type: object
      required: [ok, code, count]
      properties:
        ok: {type: boolean}
        code: {type: integer}
        count: {type: integer}
    ProcessPlots:
      type: object
      required: [from, step, marks, hosts]
      properties:
        from: {type: integer, description: 'the beginning of the first step, unix seconds'}
        step: {type: integer, description: seconds}
        marks: {type: array, items: {$ref: '#/components/schemas/Mark'}}
        hosts: {type: array, items: {$ref: '#/components/schemas/ProcessPlot'}, description: sorted by name}
    ProcessPlot:
      type: object
      description: Each list has the most processes in each step, or null for a step without a sample.
      required: [name, processes, busy]
      properties:
        name: {type: string, description: 'pages, pool/NAME or worker/NAME'}
        processes: {type: array, items: {type: [integer, 'null']}}
        busy: {type: array, items: {type: [integer, 'null']}}
