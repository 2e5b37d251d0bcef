<?php

// Takes jobs with pogo_queue_reserve from queues with limits, and postpones some. It prints "ok", or throws.

declare(strict_types=1);

const LONG = 3600;

function same(mixed $want, mixed $got): void
{
    $want === $got || throw new RuntimeException(json_encode($got) . ', want ' . json_encode($want));
}

/** Pushes jobs, each in the group that its first letter names. */
function push(string $queue, string ...$payloads): void
{
    $each = array_map(fn (string $payload): array => ['group' => $payload[0]], $payloads);
    same(1, json_decode(pogo_queue_push_many($queue, $payloads, ['each' => $each]))->code);
}

function take(string $queue, string $payload): stdClass
{
    $job = json_decode(pogo_queue_reserve([$queue], 60));
    same([$payload, $payload[0], 1], [$job?->payload, $job?->group, $job?->attempts]);

    return $job;
}

function waitsFor(string $queue, string $limit): void
{
    same('null', pogo_queue_reserve([$queue]));
    same('null', pogo_queue_reserve([$queue], 0.05));
    same($limit, json_decode(pogo_queue_status($queue))->queues[0]->waits_for);
}

push('once', 'a1');
$first = take('once', 'a1');
same([1, 1], [pogo_queue_postpone('once', $first->id, 0.02), pogo_queue_postpone('once', $first->id, 0.02)]);
same(5, pogo_queue_ack('once', $first->id));
$again = take('once', 'a1');
same($first->job, $again->job);

// The node may still remember the first call, and repeat its answer. Either way the new delivery is not touched.
same(true, in_array(pogo_queue_postpone('once', $first->id, LONG), [1, 5], true));
same(1, pogo_queue_ack('once', $again->id));

push('narrow', 'a1', 'a2');
$job = take('narrow', 'a1');
waitsFor('narrow', 'concurrency');
same(1, pogo_queue_ack('narrow', $job->id));

// Under load a call without a wait may give up, and its job goes back. So it is repeated, and no attempt is checked.
for ($tries = 60; !($job = json_decode(pogo_queue_reserve(['narrow']))) && $tries > 0; $tries--) {
    usleep(100_000);
}
same('a2', $job?->payload);

push('daily', 'a1', 'a2');
same(1, pogo_queue_ack('daily', take('daily', 'a1')->id));
waitsFor('daily', 'rate');

// Nothing but time frees these, and the one that waits for its pause.
push('paced', 'a1', 'a2', 'a3');
foreach (['a1', 'a2', 'a3'] as $payload) {
    take('paced', $payload);
}

push('paused', 'a1');
same(1, json_decode(pogo_queue_pause('paused', LONG))->code);
waitsFor('paused', 'pause');
same(1, json_decode(pogo_queue_pause('paused', 0.05))->code);
take('paused', 'a1');

push('ordered', 'a1', 'a2', 'b1');
$job = take('ordered', 'a1');
take('ordered', 'b1');
waitsFor('ordered', 'group_concurrency');
same(1, pogo_queue_postpone('ordered', $job->id, 0.05));
same(1, pogo_queue_ack('ordered', take('ordered', 'a1')->id));
take('ordered', 'a2');

push('holds', 'a1', 'a2', 'b1');
same(1, pogo_queue_postpone('holds', take('holds', 'a1')->id, LONG, 'group'));
$job = take('holds', 'b1');
waitsFor('holds', 'group_hold');
same(1, pogo_queue_postpone('holds', $job->id, LONG, 'queue'));
waitsFor('holds', 'hold');
same(1, json_decode(pogo_queue_resume('holds'))->code);
take('holds', 'b1');

echo 'ok';
