<?php

// A process that outlives nodes, as one of php-fpm does. For each line of its input it calls the released functions,
// and prints one line: "ok" and how many it called, or what was wrong.
declare(strict_types=1);

const QUEUE = 'own';

set_error_handler(static fn (int $level, string $message) => throw new ErrorException($message));

/** Calls a function, which must return $want, or JSON with that code. Returns the decoded JSON. */
function expect(mixed $want, string $function, mixed ...$arguments): mixed
{
    $GLOBALS['called'][$function] = true;
    $result = $function(...$arguments);
    $decoded = is_string($result) ? json_decode($result) : $result;
    if ($decoded === null || $want !== null && ($decoded->code ?? $decoded) !== $want) {
        throw new RuntimeException("$function returned " . json_encode($result));
    }

    return $decoded;
}

function delivery(): string
{
    return expect(null, 'pogo_queue_reserve', [QUEUE], 60)->id;
}

function failedJob(): string
{
    expect(1, 'pogo_queue_push', QUEUE, 'fails');
    expect(1, 'pogo_queue_fail', QUEUE, delivery(), 'by wish');

    return expect(1, 'pogo_queue_failed', QUEUE)->failed[0]->id;
}

function callTheFirstFunctions(): void
{
    expect(1, 'pogo_queue', 'x');
    expect(1, 'pogo_queue_forget_failed', QUEUE, failedJob());
    expect(1, 'pogo_queue_retry_failed', QUEUE, failedJob());
    expect(1, 'pogo_queue_release', QUEUE, delivery());
    expect(1, 'pogo_queue_ack', QUEUE, delivery());
    expect(1, 'pogo_queue_purge_failed', QUEUE);
    expect(null, 'pogo_queue_status', QUEUE)->queues[0]->acked;

    expect(1, 'pogo_pool_size');
    expect([1], 'pogo_await', expect(null, 'pogo_dispatch', 'Echo', [1]), 60);
    expect([2], 'pogo_await', expect(null, 'pogo_spawn', 'Echo', [2]), 60);

    expect(0, 'pogo_websocket_publish', 'shop', 'news', 'e', '{}');
    expect(0, 'pogo_websocket_broadcast_multi', 'shop', '["news"]', 'e', '{}');
    expect(0, 'pogo_websocket_publish_with', 'shop', ['news'], 'e', '{}', ['except' => '1.1']);
}

function callTheLaterFunctions(): void
{
    expect(1, 'pogo_queue_push_many', QUEUE, ['a', 'b']);
    expect(1, 'pogo_queue_touch', QUEUE, $id = delivery(), 60);
    expect(1, 'pogo_queue_ack', QUEUE, $id);
    expect(1, 'pogo_queue_pause', QUEUE);
    expect(1, 'pogo_queue_delete', QUEUE, expect(1, 'pogo_queue_push_with', QUEUE, 'c', ['delay' => 60])->id);
    expect(1, 'pogo_queue_list', QUEUE, 'ready')->jobs[0];
    expect(1, 'pogo_queue_clear', QUEUE);
    expect(1, 'pogo_queue_resume', QUEUE);
}

while (fgets(STDIN) !== false) {
    $called = [];
    try {
        callTheFirstFunctions();
        callTheLaterFunctions();
        echo 'ok ', count($called), "\n";
    } catch (Throwable $e) {
        echo $e->getMessage(), "\n";
    }
}
