<?php

/**
 * Steps, sleeps and signals. `Pogod\Job` and the packages for Laravel and Symfony are built on these functions, and
 * the guide to steps shows their use.
 *
 * A name has 1 to 256 bytes of UTF-8. Steps, sleeps and signals each have their own names. A job keeps at most 1,000 of
 * them together, with 1 MiB of names and results. Beyond that, a call answers *payload too large* (3) and changes
 * nothing.
 *
 * Every call may be repeated after an unknown outcome. A refusal with *failed* (5) says if that cannot help:
 *
 * | Key | Meaning |
 * |---|---|
 * | `"not_held":true` | the delivery has lost its job, or the job was deleted; the handler should end |
 * | `"gone":true` | no job can take the signal |
 */

declare(strict_types=1);

/**
 * Lists what the job of a delivery has kept, in the order in which it began. It needs no commit.
 *
 * Each step has `kind` (`step`, `sleep`, `signal` or `children`), `name`, `ended_at`, `timed_out` and `result`, and the
 * other keys that the HTTP API shows. `ended_at` is null for a sleep or a wait that has not ended. `result` is a string
 * with JSON, or null.
 *
 * @return string JSON: `{"ok":true,"code":1,"steps":[...],"max_steps":1000}`
 */
function pogo_queue_steps(string $queue, string $deliveryId): string
{
}

/**
 * Keeps the result of a step with its job, and pushes the step's jobs. One commit does all of that, or nothing is done.
 * If the job has that step already, the call returns the earlier result with `"duplicate":true`, and pushes nothing.
 *
 * A full queue does not refuse the result. But if a queue refuses one of the jobs, the call has the code of that push.
 * A job that is pushed with its parent's `unique_key` takes that key over. With `on_duplicate`, it also waits for the
 * end of its parent.
 * A step pushes at most 1,000 jobs, with 14 MiB and 4,000 tags in total.
 *
 * @param string $result JSON
 * @param list<array{queue: string, payload?: string, payloads?: list<string>, options?: array<string, mixed>}> $pushes
 *        each as for `pogo_queue_push_with`, or with `payloads` as for `pogo_queue_push_many`
 *
 * @return string JSON: `{"ok":true,"code":1,"result":"..."}`
 *
 * @throws ValueError for a bad name, a result that is not JSON, or a push with a bad option or a payload that is not
 *                    UTF-8
 */
function pogo_queue_step(
    string $queue,
    string $deliveryId,
    string $name,
    string $result = 'null',
    array $pushes = [],
): string {
}

/**
 * Calls `$work`, and returns the pushes that it has made, for `pogo_queue_step`. They are not sent, and not checked. If
 * `$work` throws, they are dropped.
 *
 * Meanwhile each function that pushes answers *accepted* (1) with `"collected":true`, and with "" for an id. Only the
 * handler of `pogo_worker_on_signal`, `pogo_queue_uncollected` and other processes push as usual. So does all code
 * while `$work` has suspended its fiber.
 *
 * @param callable(): mixed $work what it returns is not used
 *
 * @return list<array{queue: string, payload?: string, payloads?: list<string>, options?: array<string, mixed>}>
 *
 * @throws Error within another call of this function in the same fiber
 */
function pogo_queue_collect(callable $work): array
{
}

/** Tells whether `pogo_queue_collect` would get a push that is made now. */
function pogo_queue_collecting(): bool
{
}

/**
 * Calls `$work`, and returns its result. Its pushes are sent at once, also within `pogo_queue_collect`.
 *
 * @param callable(): mixed $work
 */
function pogo_queue_uncollected(callable $work): mixed
{
}

/**
 * Lets a job sleep. With `"suspended":true` the delivery is settled, as by `pogo_queue_postpone`, and the handler must
 * end. The job is delivered again after the time, and has spent no attempt. The same call then answers
 * `"suspended":false`, and the handler goes on.
 *
 * @param float $seconds 0 to ten years
 *
 * @return string JSON: `{"ok":true,"code":1,"suspended":true,"result":null}`
 *
 * @throws ValueError for a bad name, or seconds out of bounds
 */
function pogo_queue_sleep(string $queue, string $deliveryId, string $name, float $seconds): string
{
}

/**
 * Is `pogo_queue_sleep` for a job that the signal of that name wakes. With `"suspended":false`, `result` is a string
 * with the signal's value as JSON, or null if the wait has timed out. A signal that has come before counts.
 *
 * @param float|null $timeout seconds, 0 to ten years; null is ten years
 *
 * @return string JSON: `{"ok":true,"code":1,"suspended":false,"result":"true"}`
 *
 * @throws ValueError for a bad name, or a time-out out of bounds
 */
function pogo_queue_wait_for(string $queue, string $deliveryId, string $name, ?float $timeout = null): string
{
}

/**
 * Pushes the children of a step: all of them in one commit, or none. Only a job's first call with a name pushes. After
 * a retry of the job, it runs those children again that have not completed.
 *
 * It has the limits of `pogo_queue_step`. It answers code 7 beyond 10 generations, for a child whose unique key is
 * taken, and for one in the ordered group of a job that waits for it.
 *
 * @param array<array-key, array{queue: string, payload: string, options?: array<string, mixed>}> $children
 *        by keys of up to 256 bytes
 *
 * @return string JSON, as `pogo_queue_children` returns it
 *
 * @throws ValueError for a bad name, key or option, and for `idempotency_key`, `takes_key_from` and `on_duplicate`
 */
function pogo_queue_push_children(string $queue, string $deliveryId, string $name, array $children): string
{
}

/**
 * Says how far the children of a step are. At the `stage` `new` or `retried`, push them. At `retried`, only those with
 * a key in `gone` are needed. At `open`, call `pogo_queue_join`. At `ended`, each of the `outcomes` has `key`, `queue`,
 * `id` and `state` (`completed`, `failed` or `cancelled`), and may have `result` or `reason`.
 *
 * @return string JSON: `{"ok":true,"code":1,"stage":"ended","total":2,"gone":[],"outcomes":[...],"timed_out":false}`
 */
function pogo_queue_children(string $queue, string $deliveryId, string $name): string
{
}

/**
 * Is `pogo_queue_wait_for` for a job that the end of its last child wakes. It always settles the delivery, or answers
 * code 7 if the children were not pushed. The time-out cancels those that have not ended.
 *
 * @return string JSON: `{"ok":true,"code":1,"suspended":true,"result":null}`
 */
function pogo_queue_join(string $queue, string $deliveryId, string $name, ?float $timeout = null): string
{
}

/**
 * Sends a signal to a job that waits, runs or has failed. The job keeps it, and is woken if it waits for it.
 *
 * The first signal of a name counts, and a later one answers `"duplicate":true`. After the wait for it has timed out,
 * the call answers code 7 and changes nothing.
 *
 * @param string $jobId as its push has returned it; that id also reaches the job after a retry
 * @param string $value JSON; `null` becomes `true`
 *
 * @return string JSON: `{"ok":true,"code":1,"id":"...","woken":true}`
 *
 * @throws ValueError for an empty id, a bad name, or a value that is not JSON
 */
function pogo_queue_signal(string $queue, string $jobId, string $name, string $value = 'true'): string
{
}

/**
 * Is `pogo_queue_signal` for the job that was last pushed with a `unique_key`, also after its `unique_for`. That job
 * may have failed, but no earlier one with the key gets the signal.
 *
 * @return string JSON, as `pogo_queue_signal` returns it
 *
 * @throws ValueError for an empty key, a bad name, or a value that is not JSON
 */
function pogo_queue_signal_key(string $queue, string $uniqueKey, string $name, string $value = 'true'): string
{
}

/**
 * Is `pogo_queue_retry_failed` for a job that is to do its steps, sleeps and waits again. It keeps only its signals.
 *
 * @return string JSON, as `pogo_queue_retry_failed` returns it
 */
function pogo_queue_restart_failed(string $queue, string $failedId): string
{
}
