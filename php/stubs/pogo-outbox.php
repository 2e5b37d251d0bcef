<?php

/**
 * The outboxes of Laravel and Symfony are built on this function. An application does not call it.
 */

declare(strict_types=1);

/**
 * Pushes the rows of a table once, however many processes try that. The first push of a row's key leaves a **receipt**,
 * and later ones get the same answer. A receipt is kept until a sweeper forgets it, which begins a new **round**.
 *
 * | `$call` | `$arguments` | The answer has |
 * |---|---|---|
 * | `check` | `pushes` | `results`: which of them can never be made; it pushes nothing |
 * | `look` | `outbox` | `round`; `sweeper`, who has the lease, or `""`; `swept_ago`, in seconds, or null |
 * | `push` | `outbox`, `round`, `keys`, `pushes` | `results` |
 * | `sweep` | `outbox`, `sweeper`, and a report: `waiting`, `refused`, `oldest`, `refusal` | `leased`, for 5 seconds |
 * | `receipts` | `outbox`, `older_than` | the oldest 1,000 `keys` of at least so many seconds; `up_to`; `more` |
 * | `forget` | `outbox`, `up_to` | `count` |
 *
 * `pushes` and `results` are those of `pogo_queue_push_each`, but `pogo_queue_collect` does not get them. Names and
 * keys have 1 to 256 bytes, and a key must be unique among all outboxes. Every call may be repeated.
 *
 * **Look before you read the rows, and forget a receipt only once its row is gone.** A row whose receipt may have gone
 * since its round gets code 7: look and read again. No row is pushed behind one of its group that the queue has refused
 * in the same call.
 *
 * There are at most 10,000 outboxes, each with 5,000,000 receipts. Beyond that, a push gets *failed* (5).
 *
 * The packages forget a receipt after about five minutes. It takes about 300 bytes. If nobody sweeps, receipts stay,
 * and at their limit new rows wait in the table. The node also remembers the keys of up to 1,000,000 receipts that it
 * has just removed.
 *
 * @param 'check'|'look'|'push'|'sweep'|'receipts'|'forget' $call
 * @param array<string, mixed> $arguments
 * @param float $timeout seconds; after that, a node that is silent counts as away, with code 2 or 5
 *
 * @return string JSON: `{"ok":true,"code":1,...}`, or `{"ok":false,"code":2|3|5,"message":"..."}`
 *
 * @throws ValueError for another call, or wrong arguments
 */
function pogo_outbox(string $call, array $arguments, float $timeout = 10.0): string
{
}
