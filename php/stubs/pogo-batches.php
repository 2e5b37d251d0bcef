<?php

/**
 * Ways to wait for the disk less often than once for each job. The codes are those of the other queue functions.
 */

declare(strict_types=1);

/**
 * Acks a job, without waiting for the disk if its worker has `work_ahead`.
 *
 * It returns *accepted* (1) at once for the delivery of the running attempt, if that has `"ahead":true` and the script
 * has not tried to settle any job since. The node then owes the ack, even if the script crashes, and commits it before
 * whatever the script changes next. A single node that is killed first commits it at its next start. After a power cut,
 * or if a node of a cluster dies or has lost the job, that is delivered again. A status or a list may show the job as
 * reserved for some milliseconds more.
 *
 * In every other case it is `pogo_queue_ack`. So it is for a queue with limits or holds, for a job from
 * `pogo_queue_reserve`, and while the node owes 1,024 acks.
 *
 * After such an ack of a short job that has made no other call, the script takes its next jobs without asking the node.
 * These begin within 100 ms or go back, so a pause, a cancellation and a more urgent job act within that time.
 *
 * @return int a code of `pogo_queue_ack`
 */
function pogo_queue_ack_async(string $queue, string $deliveryId): int
{
}

/**
 * Is `pogo_queue_reserve` without a wait, for a loop that is to work ahead as a `[[worker]]` with `work_ahead` does.
 * `pogo_queue_ack_async` does not wait for the disk if it acks the last job within a second. The node reserves jobs in
 * advance for a loop that takes one after another from one queue. In a worker's script it is `pogo_queue_reserve`.
 *
 * @param list<string> $queues    as for `pogo_queue_reserve`
 * @param bool         $inCluster false: it works ahead only on a single node, as `"auto"` does
 *
 * @return string JSON, as of `pogo_queue_reserve`. Or `false`, without asking the node: these queues were empty within
 *     the last 50 ms, and the script has only acked its last job. So a loop that first asks for more urgent queues
 *     still needs no call for each job.
 *
 * @throws ValueError as `pogo_queue_reserve` does
 * @throws TypeError  for a name that is no string
 */
function pogo_queue_reserve_ahead(array $queues, bool $inCluster = false): string
{
}

/**
 * Makes up to 1,000 pushes, to any queues, in one commit and in their order. One that is refused does not hold back the
 * others. Together they may have 15 MiB and 4,000 tags; more gives *payload too large* (3).
 *
 * @param list<array{queue: string, payload: string, options?: array<string, mixed>}> $pushes each as for
 *     `pogo_queue_push_with`
 *
 * @return string JSON: `{"ok":true,"code":1,"results":[{"ok":true,"id":"...","code":1}]}`, with the answer to each
 *     push. One with a wrong option, or a payload that is not UTF-8, has *failed* (5) and `"invalid":true`. If a push
 *     is not *accepted* (1), `ok` is false, and `code` and `message` are about the first such push. Without `results`,
 *     they are about all.
 *
 * @throws ValueError for a wrong entry; nothing is pushed then
 */
function pogo_queue_push_each(array $pushes): string
{
}

/**
 * Is `pogo_queue_reserve` for up to `$max` jobs. It returns as soon as there is one, with those that are ready then.
 *
 * The time-out of each job runs from this call, so it must allow for the whole batch. A call gets no more than the
 * limits of its queues and of held jobs allow, and about 8 MiB of payloads, but at least one job. Under a
 * `rate`, its `burst` decides how many come together.
 *
 * @param list<string> $queues 1 to 64 queues, the most urgent first
 * @param int          $max    1 to 1,000
 * @param float        $wait   seconds, 0 to a day
 *
 * @return string JSON: a list of what `pogo_queue_reserve` returns, and `[]` where that returns `null`
 *
 * @throws ValueError as `pogo_queue_reserve` does, and for a `$max` out of bounds
 * @throws TypeError  for a name that is no string
 */
function pogo_queue_reserve_many(array $queues, int $max, float $wait = 0.0): string
{
}

/**
 * Settles up to 1,000 deliveries, of any queues, in one commit. One that is refused does not hold back the others.
 *
 * Each entry has the `queue` and `id` of a delivery, and exactly one of the keys below. It may keep the delivery's
 * other keys, so `$job + ['ack' => true]` is an entry.
 *
 * | Key | Value | As |
 * |---|---|---|
 * | `ack` | `true` | `pogo_queue_ack` |
 * | `release` | seconds | `pogo_queue_release` |
 * | `postpone` | seconds | `pogo_queue_postpone`, which holds nothing else |
 * | `fail` | the reason | `pogo_queue_fail` |
 *
 * @param array<array<string, mixed>> $deliveries
 *
 * @return string JSON: `{"ok":true,"codes":[1,1],"code":1}`, with the code of each entry in their order. If one is not
 *     *accepted* (1), `ok` is false, and `code` and `message` are about the first such entry. Without an answer from
 *     the node there are no `codes`.
 *
 * @throws ValueError for a wrong entry, or too many; nothing is settled then
 * @throws TypeError  for an entry that is no array
 */
function pogo_queue_settle_many(array $deliveries): string
{
}
