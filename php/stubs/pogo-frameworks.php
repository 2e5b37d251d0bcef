<?php

/**
 * For a framework's worker, which has a loop and retries of its own. The codes are those of the other queue functions.
 */

declare(strict_types=1);

/**
 * In a worker's script: ends the last attempt, and waits for a job without starting it.
 *
 * The job is only offered. `frankenphp_handle_request` starts it, without waiting. If the script sleeps or ends
 * instead, the job goes back with its id and its attempts. Its time-out runs from the offer, so another
 * `pogo_worker_wait` exchanges an offer that is older than 250 ms.
 *
 * After a wait above 0, the job also goes back if the script dies, or makes neither call within a second.
 * `frankenphp_handle_request` then waits for another job.
 *
 * A loop may come for such offers too late, with a wait of 0. While it is that slow, a longer wait that follows a wait
 * of 0 returns `null` as soon as a job is ready, and the next wait of 0 takes the job.
 *
 * @param float $seconds 0 takes only a job that is ready now
 *
 * @return string JSON: the job's message; `null`: none has come; `false`: the script is to end
 *
 * @throws ValueError       for a wait below 0 or over a day
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_wait(float $seconds): string
{
}

/**
 * In a worker's script: ends the last attempt, gives back a job that was not started, and takes none for a while.
 *
 * @return bool false, at once, if the script is to end
 *
 * @throws ValueError       for a wait below 0 or over a day
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_sleep(float $seconds): bool
{
}

/**
 * In a worker's script: says which revision of the application it sees. A new one makes the node reload PHP.
 *
 * Pass a string that changes with each deployment: first what the script saw at boot, then whatever it sees later. The
 * first string that a worker reports after a reload stands for its code. From the first other string on, the function
 * returns false in all of that worker's processes, and the node reloads once. If the reload fails, the node logs why
 * and tries again, after pauses of up to 30 seconds, or as soon as a script reports yet another string.
 *
 * A first string is refused too if it may have come while the script booted. Then one more reload follows.
 *
 * @return bool false: this process has outdated code, and should call `pogo_worker_sleep` until it is told to end. On
 *     the command line it is always true.
 *
 * @throws ValueError       for more than 256 bytes
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_revision(string $revision): bool
{
}

/**
 * In a worker's script: says where the jobs of its queues are forwarded to. The worker then also serves those queues.
 *
 * Each value comes right after its key in the worker's order, unless it has an earlier place. With the queues
 * `reports` and `mail`, `['reports' => 'slow']` gives `reports`, `slow`, `mail`. A key that is not among the worker's
 * `queues` in `pogod.toml` is ignored. So is a value that another worker names there, whose `processes` may be meant as
 * a limit. A value may name a queue that does not exist yet. `POGO_QUEUES` stays as it is.
 *
 * A call replaces what any script of this worker on this node has said, and `[]` takes that back. A process that a
 * reload has replaced is not heard. The forwards outlast a reload, but not a restart of the node. So call it at the
 * start of each script, after `pogo_worker_sleep(0)`.
 *
 * @param array<array-key, string> $forwards for each queue, the one that gets its jobs
 *
 * @throws ValueError       for a value that is no name of a queue, or more than 1,000 entries
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_follow(array $forwards): void
{
}

/**
 * In a worker's script: sets what is called at a stop or a time-out. It takes the place of `pcntl_signal` in a PHP
 * host.
 *
 * The handler runs between two operations of PHP, also in the middle of a job. A `sleep` ends early for it. Another
 * call, such as `stream_select`, fails for a stop only in the last 10 seconds of its wait, and never for a
 * reload. A worker on the command line hears nothing.
 *
 * | Its argument | When | Afterwards |
 * |---|---|---|
 * | `'stop'` | the node stops or reloads, but not for this worker's `pogo_worker_revision` | the job goes on |
 * | `'timeout'` | the attempt's time is over | the script ends, without `finally` blocks or destructors |
 *
 * After `'timeout'` the handler has `kill_grace` to settle the job and to return. If it returns true, the
 * script goes on, and must end the attempt within `kill_grace`.
 *
 * @param callable('stop'|'timeout'): mixed $handler
 *
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_on_signal(callable $handler): void
{
}

/**
 * In a worker's script: keeps the running job when the script asks for the next, so that it can settle several later.
 *
 * The job's time-out runs on, and its tied locks are freed. If the script ends or crashes, that counts for each job
 * that it keeps. Once a kept job has timed out, a script that neither waits nor runs an attempt is killed: after
 * `kill_grace` if it was so then, and otherwise within two more time-outs.
 *
 * @return bool false: no unsettled job runs, or as many are held as `pogo_queue_reserve` allows
 *
 * @throws RuntimeException outside a worker's script
 */
function pogo_worker_keep(): bool
{
}

/**
 * Is `pogo_queue_release`, and gives the job another payload in the same commit.
 *
 * The job keeps its id, its options, its attempts, and its place in an ordered group. A full queue does not refuse it.
 *
 * @param string $payload as for a push, but not empty
 * @param float  $seconds 0 to ten years
 * @param string $reason  is kept with the attempt
 *
 * @return int a code of `pogo_queue_ack`. The delivery is still to be settled after *payload too large* (3), and
 *     after *failed* (5) for a payload that is not UTF-8.
 *
 * @throws ValueError for an empty payload, or seconds out of bounds
 */
function pogo_queue_release_as(
    string $queue,
    string $deliveryId,
    string $payload,
    float $seconds = 0.0,
    string $reason = ''
): int {
}

/**
 * Is `pogo_queue_fail`, and gives the job another payload in the same commit. A retry then begins with that one.
 *
 * @return int a code of `pogo_queue_release_as`
 *
 * @throws ValueError for an empty payload
 */
function pogo_queue_fail_as(string $queue, string $deliveryId, string $payload, string $reason = ''): int
{
}
