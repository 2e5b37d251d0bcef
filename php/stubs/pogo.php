<?php

/**
 * The functions of the pogo extension. They are the same in a page, in a worker and on the command line. Editors and
 * static analysis read their declarations (PHPStan's `scanFiles`, Psalm's `<stubs>`), which are never loaded at run
 * time.
 *
 * The queue's functions return a code, or JSON with `"ok"`, `"code"` and, on failure, `"message"`. A script sees its
 * own writes.
 *
 * | Code | Meaning | When |
 * |---|---|---|
 * | 0 | queue full | the ready, delayed and reserved jobs would exceed `max_messages` or `max_bytes` |
 * | 1 | accepted | the change is committed and synced to disk |
 * | 2 | unavailable | no node is reachable; nothing was sent |
 * | 3 | payload too large | over the queue's `max_payload_bytes`, or 16 MiB once quoted as JSON |
 * | 4 | shutting down | the node has drained; only pushes get this |
 * | 5 | failed | see below |
 * | 6 | queue unknown | the name is invalid; or it is not declared, and `auto_create` is off or 20,000 queues exist |
 * | 7 | not yet | a newer way to settle, while not all nodes are upgraded |
 *
 * *Failed* (5) means one of these:
 *
 * - The lease was lost, or the id is unknown.
 * - An ack, release, postpone or fail had an empty queue name or id.
 * - The payload is not UTF-8.
 * - A push found less free disk space than `[node] min_free_bytes`.
 * - The outcome is unknown.
 *
 * **After an unknown outcome** a change may still happen, but never after a later change through the same node. Only
 * the node's own repeat of a settling call may come later, see `pogo_queue_ack`.
 *
 * | If the script repeats | Then |
 * |---|---|
 * | a push | the job may be there twice, unless it has an `idempotency_key` |
 * | an ack, release, postpone or fail | it happens once, and the script hears whether it has worked |
 * | a retry or a delete | it happens once; the repeat gets *failed* (5) if the first call has worked |
 * | a forget, purge or clear | `count` lacks what the first call has removed |
 * | a touch, pause or resume | its time counts from the repeat |
 * | a publish | clients may get the event twice |
 *
 * **An interrupted call takes nothing away.** A script keeps its jobs, tied locks and tasks when a time-out ends a
 * call, or a signal handler ends a wait by throwing. A wait for a job, a lock or a task is cancelled: a job or a lock
 * that was on its way goes back, and no attempt is spent. Any other call has an unknown outcome. The link is closed
 * instead if a large request was not sent whole, or if a pool's script waited for its next task.
 *
 * A handler can still throw just after a call has returned, before its result is assigned. The script then holds a job
 * or a lock that it has not seen. For a wait, the signal must come in the moment that the call needs to return. For a
 * lock without a wait, it may come earlier. To be safe, only set a flag.
 *
 * A script of another user than the node's or root loses its link if it leaves a large answer unread for 5 seconds.
 * That can happen while a signal handler runs, or if a late answer comes after its call has ended.
 *
 * A call that an older node does not know is not sent. It raises the warning "the node is older than this pogo
 * extension", and returns what it would return without a node.
 *
 * The message of a refusal is for people. A program reads its code, and these keys:
 *
 * | Key | Meaning |
 * |---|---|
 * | `"node_older":true` | the node does not know the call, so nothing was done |
 * | `"held_back":true` | not all nodes are upgraded yet, so nothing was done |
 * | `"not_accepted":true` | the change has certainly not happened; a call that clears may have done a part |
 */

/**
 * Pushes a job. It is durable once the answer is there.
 *
 * @param string $payload      UTF-8, which may contain NUL, of at most the queue's `max_payload_bytes`. Encode anything
 *     else, for example with base64.
 * @param int    $delaySeconds 0 to ten years
 *
 * @return string JSON: `{"ok":true,"id":"1763849472123-57","code":1}`, or
 *     `{"ok":false,"code":0|2|3|4|5|6,"message":"..."}`
 *
 * @throws ValueError for a delay out of bounds
 */
function pogo_queue_push(string $queue, string $payload, int $delaySeconds = 0): string {}

/**
 * Settles a delivery: its job is done.
 *
 * Ack, release, postpone and fail all settle a delivery, and **the first such call of an attempt counts**, even if it
 * got no quorum. The same kind of call again repeats the first, with the first's arguments, and returns *accepted* (1)
 * if that has worked. Any other kind returns *failed* (5), and changes nothing. So does a stale delivery or a bare job
 * id.
 *
 * A call that got no quorum returns *failed* (5), but is not forgotten. When the attempt ends, the node repeats it, and
 * does not treat the job as unsettled. For a job from `pogo_queue_reserve` it does so while the script goes on. If the
 * script repeats the call too, it gets *accepted* (1) once either has worked; the node remembers the last 1,000 such
 * jobs. If the job has lost its lease by then, it runs again. If the node has lost its session, a repeat may get
 * *failed* (5) for a call that worked.
 *
 * @param string $deliveryId the delivery's id, `<job id>:<lease>`
 *
 * @return int *accepted* (1) or *unavailable* (2); *failed* (5) for a lost lease, an unknown id, a delivery that was
 *     settled in another way, or no quorum
 */
function pogo_queue_ack(string $queue, string $deliveryId): int {}

/**
 * Settles a delivery: its job goes back to the queue.
 *
 * A job that has used `max_attempts` fails instead, with the reason `max attempts exceeded`. The call still returns
 * *accepted* (1).
 *
 * @param int    $delaySeconds 0 to ten years; the queue's back-off does not apply
 * @param string $reason       is kept with the attempt
 *
 * @return int a code of `pogo_queue_ack`
 *
 * @throws ValueError for a delay out of bounds
 */
function pogo_queue_release(string $queue, string $deliveryId, int $delaySeconds = 0, string $reason = ''): int {}

/**
 * Settles a delivery: its job goes back to its place in the queue, and **spends no attempt**.
 *
 * The job keeps its id, and its next delivery has the same `attempts`. So only `expires` ends a job that is always
 * postponed. Each delivery counts against a rate.
 *
 * | `$hold` | What waits for `$seconds`, on all nodes |
 * |---|---|
 * | `''` | the job; with `group_concurrency = 1` also the later jobs of its group |
 * | `'group'` | all jobs of its group; only the job if it has none |
 * | `'queue'` | all jobs of the queue, unless `pogo_queue_resume` comes first |
 *
 * A hold never shortens an earlier one, and stops no job that runs.
 *
 * @param float              $seconds 0 to ten years. It is rounded to milliseconds, but never to 0.
 * @param ''|'group'|'queue' $hold
 *
 * @return int a code of `pogo_queue_ack`
 *
 * @throws ValueError for seconds out of bounds, or another hold
 */
function pogo_queue_postpone(string $queue, string $deliveryId, float $seconds = 0.0, string $hold = ''): int {}

/**
 * Settles a delivery: its job has failed.
 *
 * @param string $reason up to 8 KiB of it are kept
 *
 * @return int a code of `pogo_queue_ack`
 */
function pogo_queue_fail(string $queue, string $deliveryId, string $reason = ''): int {}

/**
 * Returns the depths and counters of a queue, or of all. Counters survive restarts.
 *
 * | Fields | Meaning |
 * |---|---|
 * | `queue`, `max_payload_bytes` | its name, and its limit for a payload |
 * | `ready` | the node is ready, and the queue is declared |
 * | `paused` | it accepts pushes but delivers nothing |
 * | `paused_until`, `held_until` | when a pause for a time ends, and a hold of the queue; or null |
 * | `paused_names` | each with `name`, `until` or null, and how many of the delayed `jobs` wait only for it |
 * | `limits` | those in force: `concurrency`, `rate`, `group_concurrency`, `group_rate`; 0 or `""` is none |
 * | `configured_limits`, `override_until` | those of the configuration; when they apply again, or null |
 * | `waits_for` | why none of its ready jobs may start, or `""` |
 * | `groups` | how many groups it has now |
 * | `pending` | jobs that are ready now, also those that wait for a limit |
 * | `delayed`, `reserved`, `failed`, `completed` | jobs in each of these states now |
 * | `backlog` | `reserved`, plus `pending` unless the queue is paused or held |
 * | `oldest_pending_at` | the earliest push time of the next job of each priority, or null |
 * | `waiting_since` | since when the next jobs have been ready, which leaves out their delays; or null |
 * | `keeps_completed` | false if `max_completed` is 0 |
 * | `completed_since` | no job that completed later was dropped; null if none ever was, or none is kept |
 * | `visibility_timeout` | the seconds of an attempt whose job has no time-out |
 * | `enqueued`, `reserved_total` | accepted jobs, and deliveries |
 * | `acked`, `released`, `postponed`, `failed_total` | how attempts and jobs have ended |
 * | `expired` | jobs that failed because they expired |
 * | `deleted` | jobs that were deleted while they waited or ran |
 * | `purged`, `retried` | failed jobs that were deleted, or retried as new jobs |
 * | `trimmed` | failed jobs that the queue dropped |
 * | `dropped_full`, `dropped_payload_too_large`, `dropped_shutdown` | refused pushes, by reason |
 * | `backend_errors` | calls that answered *failed* (5) because of the node |
 * | `duplicates` | pushes whose key matched an earlier job |
 * | `replaced` | pushes that gave their payload to a waiting job |
 * | `idempotency_keys` | keys that are kept now |
 *
 * `waits_for` is `pause`, `hold`, `concurrency`, `rate`, `group_hold`, `group_concurrency` or `group_rate`.
 *
 * The status of over 10,000 queues can be too large for one answer. Then it lacks the limits, `waits_for`,
 * `waiting_since`, `backlog`, `keeps_completed`, `completed_since`, `visibility_timeout`, `paused_names`, `replaced`
 * and the three times that end in `_until`. The status of one queue always has them.
 *
 * An unknown queue gets an entry with `"ready":false` and zeros. Queues come in the order of the `[queue.NAME]` tables,
 * then the others by name. `default` is first if it has no table.
 *
 * @param string|null $queue null or '' for all
 *
 * @return string JSON: `{"ready":true,"queues":[{"queue":"mail","pending":0,"delayed":0,"reserved":0,...}]}`
 */
function pogo_queue_status(?string $queue = null): string {}

/**
 * Pushes to the queue `default`.
 *
 * @return int a code of `pogo_queue_push`
 */
function pogo_queue(string $data): int {}

/**
 * Lists failed jobs, the newest first. `output` is what the last attempt printed.
 *
 * @param int $limit is clamped to between 1 and 1000. The list ends early if its payloads and output exceed 8 MiB.
 *
 * @return string JSON: `{"ok":true,"queue":"mail","failed":[{"id":"...","queue":"mail","original_id":"...",
 *     "payload":"...","reason":"...","failed_at":"...","attempts":3,"output":"...","name":"","group":"",
 *     "origin":null}],"code":1}`, or `{"ok":false,"code":2|5|6,"message":"...","failed":[]}`
 */
function pogo_queue_failed(string $queue, int $limit = 100): string {}

/**
 * Makes a new job of a failed one.
 *
 * The job keeps its options and origin, and its times and attempts start again. Its `original_id` names the first job
 * in a chain of retries. While another job has its unique key, it stays failed. Only the newest id of a chain is
 * retried, so a repeated call makes no second job.
 *
 * @return string JSON: `{"ok":true,"id":"...","code":1}`, or `{"ok":false,"code":0|2|5|6,"message":"..."}`. With
 *     *failed* (5), `"gone":true` says that there is no such failed job, and `"key_taken":true` that another job has
 *     its unique key. In both cases nothing was done.
 */
function pogo_queue_retry_failed(string $queue, string $failedId): string {}

/**
 * Removes one failed job.
 *
 * @return string JSON: `{"ok":true,"count":1,"code":1}`, or `{"ok":false,"code":2|5|6,"message":"..."}`
 */
function pogo_queue_forget_failed(string $queue, string $failedId): string {}

/**
 * Removes all failed jobs of a queue.
 *
 * It waits until the node has finished or has ended, without a time limit.
 *
 * @return string JSON: `{"ok":true,"count":0,"code":1}`, or `{"ok":false,"code":2|5|6,"message":"..."}`
 */
function pogo_queue_purge_failed(string $queue): string {}

/**
 * Takes the next job of the first of the queues that has one. It works wherever PHP runs.
 *
 * **A delivery belongs to the connection that got it.** Unless it is settled, it goes back as soon as the process, page
 * or job that reserved it ends, and loses no attempt. A `POGO_WORKER` script loses earlier reservations when it first
 * calls `frankenphp_handle_request`.
 *
 * **It outlives its node**, from feature level 7, because the script may. It is then listed under the remote worker
 * `script@NODE`, and can be settled on any node. Report its result again first, or the ack fails. It goes back 15
 * seconds after its time-out, or after an hour if it has none, and loses no attempt. A node that returns frees it
 * sooner, when each process that has reserved there has ended, or has asked for another job. That does not count
 * for one that has ever asked while it held a job, and the node cannot tell it of a process in another container.
 *
 * A forked child has its own connection, and holds nothing. But until it calls pogod itself, it keeps its parent's
 * connection open. If the parent dies then, its jobs wait for their time-out.
 *
 * **The queue's time-out applies**, but nothing interrupts the script. The job goes to others up to 5 seconds after the
 * time-out, and settling it then returns *failed* (5).
 *
 * - Without a wait, the call takes what is ready now, including what its script has pushed. That takes as long as a
 *   push. If nothing is ready it returns `null` at once, and it also does if another worker gets the job first.
 * - A job that waits for a limit or a hold is not ready in this sense. A wait gets it as soon as it may start.
 * - If a script takes one job after another from a backlog in one queue, each settle also reserves its next job.
 *   That needs a single node, 16 waiting jobs, and a queue without limits or groups. The job goes back uncounted after
 *   40 ms, or if a more urgent one arrives.
 * - During the wait, `pcntl_signal` handlers run if `pcntl_async_signals(true)` is set, and then the wait continues. A
 *   handler that throws ends it, and so does a page's or a job's time-out.
 * - If there is no node, the call retries until `$wait` is over. On the command line it also does so while the node
 *   shuts down. In a page it returns `null` then.
 * - If the node does not answer, the call returns `null` 3 seconds after `$wait`. The script keeps its deliveries.
 *
 * Every node keeps all reserved jobs in memory, so unsettled deliveries have limits:
 *
 * | Held | Jobs | Payloads |
 * |---|---|---|
 * | by one connection | 5,000 | 32 MiB |
 * | by all connections of a node | 20,000 | 256 MiB |
 *
 * At a limit the call returns `null` even if jobs are ready, after 50 ms at most. It raises an `E_WARNING` that names
 * the limit, at most once a minute for each connection, and the node logs it as often. A connection's last job may take
 * it over a limit, and one that holds nothing is never refused. A job counts until it is settled or goes back, even if
 * it was deleted meanwhile.
 *
 * @param list<string> $queues 1 to 64 queues, the most urgent first; `tenant-*` stands for all that begin so
 * @param float        $wait   seconds, 0 to a day
 *
 * @return string JSON: `{"id":"1763849472123-57:58","queue":"mail","payload":"...","attempts":1,
 *     "job":"1763849472123-57"}`, or `null`. A job that was made from a failed one also has `"retried":true`, and
 *     one with a group has `"group"`. `"unfinished":{"attempts":2,"reason":"..."}` counts the attempts in a row, up to
 *     ten, that threw, timed out, crashed or were left unsettled, with the reason of the last. Lost nodes do not count.
 *     `"earlier":[{"outcome":"released","reason":""}]` says how the last attempts have ended, the oldest first.
 *
 * @throws ValueError for no queue, too many, an empty name, one that is not declared while `auto_create` is off, or a
 *     wait out of bounds
 * @throws TypeError  for a name that is no string
 */
function pogo_queue_reserve(array $queues, float $wait = 0.0): string {}

/**
 * Sleeps until one of the queues has a job that may start, and takes none. It is for a loop that has things to check
 * before each `pogo_queue_reserve`. Any signal ends it, as it ends `sleep()`.
 *
 * A node wakes one script for each job. If that has not taken it after 50 ms, the node wakes the next.
 *
 * @param list<string> $queues as for `pogo_queue_reserve`
 * @param float        $wait   seconds, 0 to a day
 *
 * @return bool true if a job is ready. Another worker may still get it first.
 *
 * @throws ValueError as `pogo_queue_reserve` does
 * @throws TypeError  for a name that is no string
 */
function pogo_queue_watch(array $queues, float $wait): bool {}

/**
 * Pushes a job with options. Times are seconds, and may have fractions. An option that is null is not given.
 *
 * | Option | Value | Default |
 * |---|---|---|
 * | `delay` | 0 to ten years | ready at once |
 * | `priority` | 0 to 9, larger first | 4 |
 * | `max_attempts` | 0 is unlimited | the queue's |
 * | `max_crashes` | 0 is unlimited | the queue's |
 * | `backoff` | a time, or a list of up to 100; the last one repeats | the queue's |
 * | `timeout` | for each attempt | the queue's `visibility_timeout` |
 * | `default_timeout` | the `timeout`, unless `pogod.toml` sets the queue's `visibility_timeout` | |
 * | `expires` | counts from the push, so it must be longer than `delay` | never |
 * | `unique_key` | a string of up to 256 bytes | |
 * | `unique_for` | counts from the push | until the job has ended |
 * | `on_duplicate` | `replace` or `debounce`, if another job has the `unique_key` | this push is dropped |
 * | `takes_key_from` | the id of a job. If that has the `unique_key`, the new job takes it over. | |
 * | `lock` | `name`, `owner` and `ttl` of a lock that is taken in the same commit, and outlasts the job. If another push has taken it, this one is a duplicate. Any other holder gives *condition not met* (7). Not in a step. | |
 * | `failure_notice` | if pogod fails the job, its own queue or `failed_to` gets a dead letter | false |
 * | `idempotency_key` | a string of up to 256 bytes | |
 * | `tags` | a list of up to 16 strings of up to 128 bytes | |
 * | `name` | the kind of job, such as its class, in up to 256 bytes | |
 * | `group` | up to 128 bytes, such as a tenant. Groups take turns. | |
 *
 * A push that is refused does not use up its key. The node checks the options, so without a node the answer is
 * *unavailable* (2).
 *
 * With `on_duplicate`, a holder of the key that has not begun gets this payload, name, tags and expiry. It keeps its id
 * and its other options. `replace` keeps its place too, and `debounce` lets it wait anew, for the `delay` of this push.
 * If the holder has begun, a new job takes the key, and waits for the end of all its attempts. The option does not go
 * with `takes_key_from` or `lock`, nor `debounce` with `expires`. Children and the rows of an outbox cannot have it.
 *
 * Jobs with the same priority and group start in the order in which they became ready. A job that expires fails with
 * the reason `expired`, even in a paused queue. An attempt that has begun may finish.
 *
 * @param array{delay?: ?float, priority?: ?int<0, 9>, max_attempts?: ?int, max_crashes?: ?int,
 *     backoff?: float|list<float>|null, timeout?: ?float, expires?: ?float, unique_key?: ?string,
 *     unique_for?: ?float, idempotency_key?: ?string, tags?: ?list<string>, name?: ?string,
 *     group?: ?string, takes_key_from?: ?string, failure_notice?: ?bool, default_timeout?: ?float,
 *     lock?: ?array{name: string, owner: string, ttl?: ?float}, on_duplicate?: 'replace'|'debounce'|null} $options
 *
 * @return string JSON as of `pogo_queue_push`, with `"duplicate":true` and the earlier job's id when that has the key,
 *     or with `"replaced":true` and its id when it has got this payload
 *
 * @throws ValueError for an option that is unknown or out of bounds; nothing is pushed
 */
function pogo_queue_push_with(string $queue, string $payload, array $options): string {}

/**
 * Pushes jobs in one commit: all, or none.
 *
 * One call takes up to 1,000 payloads, with 15 MiB and 4,000 tags together; more gives *payload too large* (3). `step`
 * names the refused payload, counted from 0. If the node refused the whole call, it names the first. If the node did
 * not answer, there is no `step`.
 *
 * @param array<string>        $payloads
 * @param array<string, mixed> $options  for all jobs, as of `pogo_queue_push_with`. An idempotency key stands for the
 *     whole call, and a unique key is not allowed. `each` is a list with an entry for each payload, such as
 *     `['name' => 'Invoice', 'group' => 'acme', 'tags' => ['user:7']]` or `[]`. Its `name`, `group`, `delay`,
 *     `timeout`, `max_attempts`, `max_crashes` and `backoff` replace the shared ones, and its `tags` are added, up to
 *     16 in all. As JSON, the options may have 256 KiB.
 *
 * @return string JSON: `{"ok":true,"ids":["..."],"code":1}`, or `{"ok":false,"code":3,"step":"push.7","message":"..."}`
 *
 * @throws ValueError for an option that is unknown or out of bounds
 * @throws TypeError  for a payload that is no string
 */
function pogo_queue_push_many(string $queue, array $payloads, array $options = []): string {}

/**
 * Lets this attempt run for so many seconds from now on. It never takes time away. Each touch is a commit, as a push
 * is.
 *
 * @param int $seconds 0 gives it its whole time-out again
 *
 * @return int *accepted* (1), *unavailable* (2) or *queue unknown* (6); *failed* (5) when the delivery is not held, or
 *     the job was asked to stop
 *
 * @throws ValueError for seconds below 0 or over ten years
 */
function pogo_queue_touch(string $queue, string $deliveryId, int $seconds = 0): int {}

/**
 * Lists the jobs of a state, page by page, each with its first error and its last ten attempts.
 *
 * The order is: `ready`, the next first; `delayed`, the first due first; `reserved`, the oldest first; `failed` and
 * `completed`, the newest first. Each attempt keeps 1 KiB of reason and of output, and the last one 8 KiB.
 *
 * The last `delayed` jobs may have no `due_at`. Their `waits_for` is `predecessor` or `name_pause`.
 *
 * ```json
 * {"ok":true,"queue":"mail","state":"completed","cursor":"","code":1,"jobs":[{
 *   "id":"1763849472123-57","original_id":"1763849472123-57","queue":"mail","state":"completed",
 *   "name":"SendMail","origin":{"kind":"page","name":"POST /orders","queue":"","id":""},
 *   "payload":"{}","payload_bytes":2,"priority":4,"tags":[],"attempts":1,"reason":"","output":"",
 *   "pushed_at":"2025-11-22T22:11:12.123Z","due_at":null,"ended_at":"2025-11-22T22:11:12.158Z",
 *   "reserved_at":null,"reserved_by":"","worker":"","stopping":false,"stopped":false,"group":"","waits_for":"",
 *   "history":[{"attempt":1,"node":"35a4e79e394b70a3","worker":"default","outcome":"acked",
 *     "started_at":"2025-11-22T22:11:12.123Z","ended_at":"2025-11-22T22:11:12.158Z",
 *     "reason":"","output":""}]}]}
 * ```
 *
 * @param 'ready'|'delayed'|'reserved'|'failed'|'completed' $state
 * @param int    $limit  up to 1,000; a page has fewer jobs when they are large
 * @param string $cursor that of the previous page; the last page has an empty one
 *
 * @return string JSON, as above
 *
 * @throws ValueError for another state, or a cursor that no page has given
 */
function pogo_queue_list(string $queue, string $state, int $limit = 100, string $cursor = ''): string {}

/**
 * Deletes a job that waits or has failed. One that runs is asked to stop, and is not tried again.
 *
 * A running job is kept among the completed jobs, with `"stopped":true` unless it finished anyway.
 *
 * @return int *accepted* (1), *unavailable* (2) or *queue unknown* (6); *failed* (5) when there is no such job, it is
 *     done, or there is no quorum
 */
function pogo_queue_delete(string $queue, string $jobId): int {}

/**
 * Deletes all jobs that wait, ready or delayed.
 *
 * It waits until the node has finished or has ended, without a time limit.
 *
 * @return string JSON: `{"ok":true,"count":3,"code":1}`, or `{"ok":false,"code":2|5|6,"message":"..."}`
 */
function pogo_queue_clear(string $queue): string {}

/**
 * Hands out no more jobs of the queue, or of one name in it, on any node. It replaces an earlier pause of the same.
 *
 * The jobs of a paused name count as delayed, spend no attempt, and hold up only their own ordered groups. At most 64
 * names of a queue are paused; one more gets code 0. Until all nodes are upgraded, a name gets `"held_back":true`.
 *
 * @param float       $seconds up to ten years; 0: until it is resumed.
 * @param string|null $name    the option `name` of the jobs, such as their class; null for the whole queue
 *
 * @return string JSON: `{"ok":true,"count":1,"code":1}`, or `{"ok":false,"code":0|2|5|6,"message":"..."}`
 *
 * @throws ValueError for seconds out of bounds, or a name that is not 1 to 256 bytes of UTF-8
 */
function pogo_queue_pause(string $queue, float $seconds = 0.0, ?string $name = null): string {}

/**
 * Ends the pause of a name. Without one, it ends the pause and the hold of the whole queue, and names stay paused.
 *
 * @return string JSON: `{"ok":true,"count":1,"code":1}`, or `{"ok":false,"code":2|5|6,"message":"..."}`
 *
 * @throws ValueError for a name as `pogo_queue_pause` does
 */
function pogo_queue_resume(string $queue, ?string $name = null): string {}

/**
 * Gives a task to a pool of PHP processes on this node, and returns at once.
 *
 * The task is kept in memory. It is cancelled if the request, job or task that dispatched it ends without awaiting it.
 * A handle belongs to the process and request that created it, so a forked child has none of its parent's. A signal
 * handler that interrupts a wait for the node cannot dispatch or await.
 *
 * Arguments and results travel as JSON, up to 2,048 levels deep and 17 MiB. Floats and 64-bit integers keep every
 * digit. For more than 512 levels, the pool's script must pass a depth to its own `json_decode`.
 *
 * @param string               $class what the pool's script makes and runs
 * @param array<string, mixed> $args  the script gets `{"class":"App\\Job","args":{...}}`
 * @param string               $pool  '' means `default`
 *
 * @return int a handle for `pogo_await`
 *
 * @throws RuntimeException for an empty class, arguments that are no JSON or too large, an unknown pool, no node,
 *     or 65,536 handles that the script has not awaited
 */
function pogo_dispatch(string $class, array $args = [], string $pool = 'default'): int {}

/**
 * Waits for the result of a task. Handles can be awaited in any order.
 *
 * It uses up the handle whatever the outcome, unless the time-out is negative. At the time-out, or if a signal handler
 * throws, the task is cancelled: a waiting one is removed. A running one goes on until its pool's `timeout`, unless
 * `finish_tasks` is off. In a pool's process on the command line, it runs to its end. The script's other tasks go on.
 *
 * It first waits for the answer to an earlier call that was given up. If it ends there, the task goes on, and the
 * handle stays valid.
 *
 * It throws if:
 *
 * - the handle is unknown or was already awaited;
 * - the time-out is negative, or has passed;
 * - the envelope is invalid, or is not ok. In the second case its `error` is the message;
 * - the closure threw, called `exit` or hit a fatal error, or its PHP host was lost. The message says which, and gives
 *   an exception's class, message, file and line;
 * - no process was free within the pool's `max_wait`, as when a task dispatches into its own full pool;
 * - the pool has 65,536 tasks or 256 MiB waiting;
 * - the script has over 256 MiB of results that it has not awaited;
 * - all tasks and results of the node have used up their share of its memory;
 * - the node is shutting down. Tasks that ran when the stop began have `shutdown_timeout` to finish.
 *
 * @param float $timeout seconds; 0 returns the result if it is ready, and otherwise cancels the task
 *
 * @return mixed the result; objects come back as associative arrays
 *
 * @throws RuntimeException in the cases above
 */
function pogo_await(int $handle, float $timeout = 5.0): mixed {}

/**
 * Returns the most processes that a pool may have: its `max_processes`, or else its `processes`.
 *
 * @throws RuntimeException for an unknown pool, or no node
 */
function pogo_pool_size(string $pool = 'default'): int {}

/**
 * Another name of `pogo_dispatch`.
 *
 * @param array<string, mixed> $args
 *
 * @throws RuntimeException as `pogo_dispatch`
 */
function pogo_spawn(string $class, array $args = [], string $pool = 'default'): int {}

/**
 * Publishes an event to a channel's subscribers, on all nodes.
 *
 * | Code | Meaning | When |
 * |---|---|---|
 * | 6 | hub unavailable | no node is reachable; or the link was lost, and some sockets may have the event |
 * | 1 | app unknown | no `[[websocket.app]]` has this id |
 * | 7 | channels not a list | `pogo_websocket_broadcast_multi`: the channels are not a JSON list of strings |
 * | 2 | channel name too long | a channel name has over 256 characters |
 * | 3 | event name too long | the event name has over 200 characters |
 * | 4 | data too large | the data exceeds `[websocket] max_event_bytes` |
 * | 5 | data not JSON | the data is not JSON, or not UTF-8 |
 * | 6 | hub unavailable | the node is stopping, and has closed its hub |
 * | 8 | hub full | the backlog would exceed `max_pending_bytes`, or the connection to the channel's home is full |
 * | 9 | shard full | the backlog of one shard (a share of the sockets) would exceed half of `max_pending_bytes` |
 * | 0 | published | the channel's home has the event, or it is on its way there |
 *
 * The codes are checked in this order. With any code but *published* (0), no channel gets anything, unless the link was
 * lost.
 *
 * @param string $appId   the app's id, not its key
 * @param string $channel any name; if nobody can subscribe to it, the event reaches nobody, and the code is
 *     *published* (0)
 * @param string $data    JSON; clients get it as a string
 *
 * @return int a code of the table
 */
function pogo_websocket_publish(string $appId, string $channel, string $event, string $data): int {}

/**
 * Publishes an event to several channels, or, if the call fails, to none.
 *
 * @param string $channels a JSON list of channel names
 *
 * @return int a code of `pogo_websocket_publish`
 */
function pogo_websocket_broadcast_multi(string $appId, string $channels, string $event, string $data): int {}

/**
 * Publishes an event to several channels, or, if the call fails, to none.
 *
 * @param list<string>           $channels
 * @param array{except?: string} $options  `except` is the id of a socket that does not get it; an unknown id
 *     excludes nobody
 *
 * @return int a code of `pogo_websocket_publish`
 *
 * @throws ValueError for an unknown option
 * @throws TypeError  for a channel or a socket id that is no string
 */
function pogo_websocket_publish_with(
    string $appId, array $channels, string $event, string $data, array $options
): int {}

/**
 * Waits for the next job, task or request, and calls the callable for it.
 *
 * **In a queue's worker** the callable gets the JSON of a delivery, as `pogo_queue_reserve` returns it, and must settle
 * it. Its return value is ignored. The attempt ends at the next call of this function, or with the script. Without a
 * quorum, the node keeps trying to release an unsettled job, however long that takes.
 *
 * - `STDIN`, `STDOUT` and `STDERR` are defined.
 * - `$_SERVER` has `FRANKENPHP_WORKER`, `APP_BASE_PATH` and the worker's `env`. It also has
 *   `APP_RUNNING_IN_CONSOLE=true` and `APP_RUNTIME_MODE=web=0`, which tell Laravel and Symfony that this is not a page.
 *   In a PHP host it has `POGO_QUEUES`, the worker's queues with commas between them, and `POGO_MAX_JOBS`.
 * - `set_time_limit` counts processor time, and is undone after the job. It does not change the job's time-out.
 * - `fastcgi_finish_request` does nothing and returns false. In a PHP host, so does `pcntl_signal`.
 * - The job keeps what was printed before it was settled, or before the attempt ended. The host waits up to a second
 *   for the node to receive that. Text in PHP's output buffers is not printed yet, and later output goes only to the
 *   log. Nothing is kept if the node lost the attempt, if the attempt still ran when its timed-out job was freed, or if
 *   the worker runs on the command line.
 * - If jobs print faster than the node can log, it drops lines and says so.
 *
 * **In a pool** the callable gets `{"class":"...","args":{...}}`. It returns `['ok' => true, 'result' => ...]` or
 * `['ok' => false, 'error' => '...']`, as an array or as JSON. There, `set_time_limit` counts real time.
 *
 * **In the worker mode of pages** the callable gets no argument. During a request, `$_SERVER` looks as if `[web] index`
 * ran, which need not exist. Before the first, it has `FRANKENPHP_WORKER` and `APP_BASE_PATH`.
 *
 * - Between two requests PHP resets superglobals, headers, status, output buffers, the session, temporary files,
 *   `set_time_limit`, `ignore_user_abort` and the last error. Jobs that the request has reserved are released, and its
 *   handles of `pogo_dispatch` end.
 * - Static and global variables, `$_ENV`, `ini_set`, `putenv`, `umask`, the locale, the time zone, open files and the
 *   working directory stay until the script ends. That directory is at first the script's own. Handlers from
 *   `set_exception_handler` and `register_shutdown_function` run only when the script ends.
 * - A form over one of PHP's limits, such as `max_input_vars`, reaches the callable as in classic mode. PHP's warning
 *   goes to the log and to `error_get_last()`, not to the script's error handler.
 *
 * **When it has returned false**, another call ends the script like `exit(0)`. In a PHP host, a queue's worker that
 * neither exits nor calls it again is stopped after 5 seconds, and the worker of pages after `[web] finish_timeout`.
 * On the command line, a script's handler for SIGTERM or SIGINT also makes it return false: at once if it is waiting,
 * or else after the job.
 *
 * @param callable(string): mixed $callback
 *
 * @return bool false: the script is to end, for a stop, a reload or `max_jobs`
 *
 * @throws RuntimeException on the command line without `POGO_WORKER` or `POGO_POOL`
 */
function frankenphp_handle_request(callable $callback): bool {}
