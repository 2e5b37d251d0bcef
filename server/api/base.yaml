# The handwritten part of docs/reference/openapi.yaml. "make docs" adds the operations and the documents.
openapi: 3.1.0
info:
  title: pogod
  version: '1'
  description: |
    The HTTP API of a pogod node. It is served in three places:

    - `[admin] socket`, where everybody has the role admin.
    - `[node] socket`, where everybody has the role app.
    - `[admin] listen`, where a token or a session gives the role. `pogod admin token` makes a token.

    ## Roles

    An application may act on behalf of one of its users, with the headers `Pogod-Role` (read or operate) and
    `Pogod-User` (percent-encoded UTF-8, cut after 128 bytes). The request then has exactly that role, and
    cannot reload, sign in or make links. This needs one of the sockets, or a token with at least that role.

    Each operation lists the roles that may use it (`x-roles`). `none` is a client without a token, while
    no token is configured; `/healthz`, `/readyz`, signing in and the dashboard's files never need one.
    The role app may send no filter: only `state`, `limit`, `cursor`, `queue` and `order` with GET, and `pretty`.
    It may name a lock or a key, and list locks by `prefix`.

    ## Requests

    POST and DELETE need `Content-Type: application/json`. Without a body they may leave it out, if they have
    a token, and neither `Origin` nor `Sec-Fetch-Site`. On loopback and on the
    sockets, `Host` must be localhost or a loopback address. If the address asks for a token, `Host` may also be a
    proxy's name, for the dashboard's files and for requests with a token or a session.
    HEAD works like GET. A body may have 4 KiB,
    that for a lock or a sweep 16 KiB, that for a value just over 6 MiB, and that of pushes or an event 24 MiB.
    A poll may have 64 KiB, a postponement, a report or a wait 1 MiB, and an ack 4 MiB.
    A release, a failure, a step or its children may have 24 MiB.
    Later versions may add members to any answer.
    `?pretty` indents a JSON answer. At `[admin] listen`, one of 12 KiB or more is compressed if the client
    accepts gzip. The `Sec-Fetch-Site` of a change must be `same-origin` or `none`. Without that header its
    `Origin`, if it has one, must be its `Host` or this machine.

    ## Repeating a call

    A push, a signal, and a change of one lock or one value can be repeated, and take effect once. Give each
    such call the header `Pogod-Call: CLIENT NUMBER`. CLIENT has 32 random hexadecimal digits. A client makes one call
    at a time, and NUMBER grows with each, from 1 on. After an unknown outcome, send the same body to any node, with
    `/api/v1/repeat/` in place of `/api/v1/`. Add a blank and the milliseconds since the first try to the header.
    If the first try took effect, the repeat gets its answer. Otherwise it makes the change.
    It gets 409 with the outcome `unknown` if the cluster may have dropped that answer.

    ## Attached payloads

    Payloads may follow the JSON as they are, with the type `application/json; payloads=attached`. Each is the
    byte 0x1E, its length in bytes as decimal digits, a line feed, and its bytes. It takes the place of the next
    payload that is null in the JSON, and `base64` does not apply to it. Pushes take such a body (`x-takes-attached`).
    A delivery, a job and a list of jobs have that form (`x-gives-attached`) if `Accept` names the type, and their
    payloads have 8 KiB or more together. Such an answer is neither indented nor compressed.

    ## Reads, locks and values

    A read shows the state of the node that answers, with every change that this node has confirmed.
    Changes through other nodes may appear a moment later.

    Locks and values answer as their PHP functions do: a condition that does not hold, such as a held lock, is the
    status 200 with `ok` false and the code "condition not met" (7).
    A name or a key has 1 to 1,024 bytes of UTF-8, an owner 1 to 256, and a value up to 1 MiB. A change takes
    no parameter but `pretty`.

    ## Connections and logs

    At `[admin] listen`, TLS is 1.2 or later. At most 512 connections without a valid token stay open,
    and they cannot block those with one: another closes the oldest from the address that has the most.
    After ten wrong tokens in a minute from one address (or IPv6 /64), more wrong ones are answered a
    second late and not logged. A valid token never waits. The log has an info line for each request
    for a change, with who asked, and never a token. Pushes, events, locks, values and outbox calls of the
    role app are debug lines, as are those of a token with the role operate and `User-Agent: pogod-php`.
    So are the outbox calls check, look, sweep and receipts of operators,
    and all calls of workers.

    Workers, applications and operators each have their own limits of connections, whatever their addresses. The node
    keeps 4,096 open for workers, as many for applications, and 512 for operators. Another 1,024, 1,024 and 512 are
    closed after their answer, and cannot poll for jobs. Further requests get 503. Applications get fewer on a node
    with under 2 GiB of memory or 16,384 open files. The header `Pogod-Keep` tells an application that it may leave
    its connection idle. `/healthz` and `/readyz` count against none of these limits.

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
  - {name: workers}
  - {name: events}
  - {name: schedules}
  - {name: locks}
  - {name: values}
  - {name: outboxes}
  - {name: certificates}
  - {name: cluster}
  - {name: session}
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
    handle:
      name: handle
      in: path
      required: true
      description: What follows "handle:" in a tag of the job.
      schema: {type: string}
    offer:
      name: offer
      in: path
      required: true
      description: The id of an offer, such as 1763849472123-57:58.
      schema: {type: string}
    delivery:
      name: delivery
      in: path
      required: true
      description: The id in the answer to an accept, such as 1763849472123-57:59.
      schema: {type: string}
    schedule:
      name: schedule
      in: path
      required: true
      description: The name of a schedule.
      schema: {type: string}
    scheduler:
      name: scheduler
      in: path
      required: true
      description: The name that a remote scheduler gives itself, of 1 to 100 letters, digits, -, _ and dots.
      schema: {type: string}
    task:
      name: task
      in: path
      required: true
      description: The id of a scheduled task, such as 5f2a90c41be7.
      schema: {type: string}
    app:
      name: app
      in: path
      required: true
      description: The id of a [[websocket.app]].
      schema: {type: string}

  requestBodies:
    Empty:
      required: false
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Empty'}
          example: {}

  responses:
    BadRequest:
      description: A parameter or the body is invalid, a payload is not UTF-8, or a push has more than 20,000 keys and
        values beside its payload.
      content: &problem
        application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}
    NotFound:
      description: There is no such queue, job, schedule, scheduled task, app or outbox.
      content: *problem
    Conflict:
      description: This is not possible in the present state. detail says why.
      content: *problem
    TooLarge:
      description: The body, a payload or the data is too large.
      content: *problem
    Unprocessable:
      description: The configuration is invalid, or PHP did not start with it. The old one stays. Withdrawn access
        ends.
      content: *problem
    Unavailable:
      description: Not now. Try again, or try another node. The node does not serve yet or shuts down, no leader took
        the change within push_timeout, the leader is low on space, or new PHP hosts did not start. Or the endpoint is
        busy, with other large calls or too many connections (see Retry-After). Nothing was changed,
        unless a purge, clear or retry of many jobs says how far it got.
      content: *problem
    OutcomeUnknown:
      description: The change may be done, may happen later, or may never happen.
      content: *problem
    Full:
      description: The queue is full, there are too many queues or outboxes, or the locks or the values are at their
        limit.
      content: *problem
    Unauthorized:
      description: A token is needed, or this one is not known.
      content: *problem
    Forbidden:
      description: The role does not allow this, or Host or Origin is not this machine.
      content: *problem
    Problem:
      description: Any other error, such as 405 for a wrong method (see Allow), 408 for a request that is not complete
        within 10 s (and 8 s more for each whole MiB of its body),
        415 for a change that is not JSON, and 431 for headers over 8 KiB.
      content: *problem

  # Each of these is laid over the schema that follows from its Go type.
  schemas:
    Empty:
      type: object
      maxProperties: 0
      description: No options. The body may be left out. With a token, so may its Content-Type.
    Pause: {dependentRequired: {group: [for]}}
    Notice:
      properties:
        kind:
          enum: [wait, failures, schedule_failed, schedule_missed, state_differs, certificate_failed, page_failures,
            outbox_trouble, backup_overdue, scheduled_task_trouble, daemon_failing, remote_job_silent, disk_slow,
            worker_failing, member_down, member_behind, supervisor_silent, pages_hang, worker_script, pool_script,
            disk_low]

    # Members that have no fixed type in Go.
    Signal: {properties: {value: {type: [object, array, string, number, boolean, 'null']}}}
    OnePush: {properties: {options: {$ref: '#/components/schemas/PushOptions'}}}
    StepPush: {properties: {options: {type: object, description: 'Those of a push, or of a push of several jobs.'}}}
    PushOptions: &backoff
      properties:
        backoff:
          oneOf:
            - &seconds {type: number, minimum: 0, maximum: 315360000}
            - {type: array, maxItems: 100, items: *seconds}
    OwnOptions: *backoff
    Push: *backoff
    PushMany: *backoff
    JobChange:
      required: [state]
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
        before: {type: string, minLength: 1, description: 'Beside until or cursor, it must be a time.'}
        q: {type: string, minLength: 1}
        wide: {type: [string, boolean], description: 'Take all that /api/v1/jobs finds for q. Otherwise "order: 1234"
          means only that text or the field order, and left_out counts the rest.'}
        unnamed: {type: [string, boolean]}
        dead_letter: {type: [string, boolean]}
        awaits_signal: {type: [string, boolean]}
        from_start: {type: [string, boolean], description: 'Only for a retry: the jobs do their steps again.'}
        time_out_waits: {type: [string, boolean], description: 'Only for a run: waits for signals time out.'}
        until: {type: string, description: 'From an answer of /api/v1/jobs/count; by default now. Jobs that entered
          their state later stay. With it, a request whose answer was lost may be sent again.'}
        cursor: {type: [string, 'null'], description: The next_cursor of the previous answer.}
