<?php

/**
 * A job tells how far it is, and leaves a result. `Pogod\Job` and the frameworks' packages call this function.
 */

declare(strict_types=1);

/**
 * Reports on an attempt that runs on this node. The call waits for no disk and no other node, and gives no more time.
 *
 * | Key | Value | The cluster has it |
 * |---|---|---|
 * | `progress` | `done`, and optionally `total` and a `message` of up to 1,024 bytes | about a second later |
 * | `result` | JSON of up to 1 MiB | with the ack, if the queue keeps completed jobs |
 * | `output` | text for the attempt's output, but not for the node's log | when the attempt ends |
 * | `failed_step` | the name of the step that has thrown, or `""` | with a release or a fail |
 *
 * A later value replaces an earlier one, but `output` is appended. Settle the delivery on the same node.
 *
 * @param array{progress?: array<string, mixed>, result?: string, output?: string, failed_step?: string} $report
 *
 * @return string JSON: `{"ok":true,"code":1}`, or `{"ok":false,"code":2|5,"message":"..."}`
 *
 * @throws ValueError for another key, or a value beyond its limit
 */
function pogo_queue_report(string $queue, string $deliveryId, array $report): string
{
}
