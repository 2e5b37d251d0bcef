<?php

// Takes and settles jobs in batches. It prints "ok", or throws. STATUS is the URL of the node's status.

declare(strict_types=1);

function same(mixed $want, mixed $got): void
{
    $want === $got || throw new RuntimeException(json_encode($got) . ', want ' . json_encode($want));
}

function throws(string $class, string $text, callable $call): void
{
    try {
        $call();
    } catch (Error $e) {
        $e instanceof $class && str_contains($e->getMessage(), $text) || throw $e;
        return;
    }
    throw new RuntimeException("no $class");
}

function push(string $queue, string ...$payloads): void
{
    same(1, json_decode(pogo_queue_push_many($queue, $payloads))->code);
}

function take(array $queues, int $max, float $wait = 60): array
{
    return json_decode(pogo_queue_reserve_many($queues, $max, $wait), true);
}

function settle(array ...$entries): array
{
    return json_decode(pogo_queue_settle_many($entries), true);
}

function ackAll(array $jobs): void
{
    $entries = array_map(fn (array $job): array => $job + ['ack' => true], $jobs);
    same(['ok' => true, 'codes' => array_fill(0, count($jobs), 1), 'code' => 1], settle(...$entries));
}

function listed(string $state, string $field): array
{
    return array_column(json_decode(pogo_queue_list('first', $state))->jobs, $field);
}

function lastEntry(): int
{
    return json_decode(file_get_contents(getenv('STATUS')))->raft->applied_index;
}

// Nothing to take, and nothing to settle.
same(['[]', '[]'], [pogo_queue_reserve_many(['first'], 5), pogo_queue_reserve_many(['first'], 5, 0.01)]);
ackAll([]);

// The urgent queue comes first, and a call does not wait for more than there is.
push('second', 'f', 'g');
push('first', 'a', 'b', 'c', 'd', 'e');
[$a, $b, $c, $d, $e, $f] = $jobs = take(['first', 'second'], 6);
same(range('a', 'f'), array_column($jobs, 'payload'));
[$g] = take(['first', 'second'], 1000);
same([1, 1, 5, 6], [
    pogo_queue_ack_async('second', $g['id']),
    pogo_queue_ack_async('second', $g['id']),
    pogo_queue_ack_async('second', $a['id']),
    pogo_queue_ack_async('nowhere', $a['id']),
]);

// Wrong arguments settle nothing.
throws(ValueError::class, '$max', fn () => take(['first'], 0));
throws(ValueError::class, '$max', fn () => take(['first'], 1001));
throws(ValueError::class, '$wait', fn () => take(['first'], 1, -1));
throws(ValueError::class, '$wait', fn () => take(['first'], 1, NAN));
throws(ValueError::class, '$queues', fn () => take([], 1));
throws(ValueError::class, '$queues', fn () => take(['nowhere'], 1));
throws(TypeError::class, '$queues', fn () => take([7], 1));
throws(TypeError::class, '$deliveryId', fn () => pogo_queue_ack_async('first', []));
$right = $a + ['ack' => true];
throws(TypeError::class, 'arrays', fn () => pogo_queue_settle_many([$right, 'b']));
throws(ValueError::class, '1000', fn () => settle(...array_fill(0, 1001, $right)));
$mistakes = [
    [], ['ack' => false], ['ack' => true, 'fail' => ''], ['ack' => true, 'id' => 7], ['ack' => true, 'queue' => null],
    ['release' => -1], ['release' => '1'], ['postpone' => INF], ['fail' => 1], ['postpone' => 1, 'hold' => 'group'],
];
foreach ($mistakes as $mistake) {
    throws(ValueError::class, 'entry 1', fn () => settle($right, $mistake + $b));
}
same(5, count(listed('reserved', 'id')));

// Each entry has its own code.
$answer = settle(
    $right,
    ['queue' => 'nowhere'] + $right,
    $b + ['release' => 0],
    ['id' => 'x'] + $right,
    $c + ['postpone' => 0.001],
    $d + ['fail' => 'by wish'],
    $e + ['release' => 3600],
    $f + ['ack' => true],
    $a + ['fail' => 'too late'],
);
same([false, [1, 6, 1, 5, 1, 1, 1, 1, 5], 6], [$answer['ok'], $answer['codes'], $answer['code']]);
same(true, str_starts_with($answer['message'], 'delivery 1: '));
ackAll($jobs = [...take(['first'], 1), ...take(['first'], 1)]);
same(true, array_column($jobs, 'attempts', 'payload') == ['b' => 2, 'c' => 1]);
same([['by wish'], ['e']], [listed('failed', 'reason'), listed('delayed', 'payload')]);

// A limit bounds a batch.
push('narrow', 'a', 'b', 'c');
same([2, 0], [count(take(['narrow'], 10)), count(take(['narrow'], 10, 0))]);

// The largest batch is settled by one entry. The node may write one of its own meanwhile, but not every time.
for ($entries = $tries = 0; $entries !== 1 && $tries < 10; $tries++) {
    push('first', ...array_fill(0, 1000, 'x'));
    same(1000, count($jobs = take(['first'], 1000)));
    $before = lastEntry();
    ackAll($jobs);
    $entries = lastEntry() - $before;
}
same(1, $entries);

// These need several answers: by their size, or by that of their JSON. What did not fit has lost no attempt.
foreach ([[2, str_repeat('x', 9 << 20)], [4, str_repeat("\1", 1 << 20)]] as [$left, $payload]) {
    array_map(fn () => push('large', $payload), range(1, $left));
    for (; $left > 0; $left -= count($jobs)) {
        $jobs = take(['large'], 10);
        same([true], array_unique(array_map(fn (array $job): bool => $job['payload'] === $payload, $jobs)));
        same([1], array_unique(array_column($jobs, 'attempts')));
        ackAll($jobs);
    }
}

// The longest reasons fit one call.
push('second', ...array_fill(0, 1000, 'x'));
$failure = ['fail' => str_repeat('é', 10_000)];
same(1, settle(...array_map(fn (array $job): array => $job + $failure, take(['second'], 1000)))['code']);

echo 'ok';
