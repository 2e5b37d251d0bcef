<?php

// A worker on the command line. It has a job, a tied lock and a task, and a signal handler ends its waits by throwing.
// After each it prints what it still has.

declare(strict_types=1);

pcntl_async_signals(true);
pcntl_signal(SIGUSR1, function (): void {
    if (in_array($GLOBALS['waitsIn'] ?? '', array_column(debug_backtrace(), 'function'), true)) {
        throw new DomainException();
    }
});
echo "ready\n";

function interrupted(string $function, mixed ...$arguments): void
{
    $GLOBALS['waitsIn'] = $function;
    try {
        $function(...$arguments);
        echo "$function has returned. ";
    } catch (DomainException) {
        $GLOBALS['waitsIn'] = '';
    }
}

function holds(string $lock): string
{
    return json_decode(pogo_lock_get($lock))->ok ? 'held' : 'free';
}

pogo_queue_push_many('own', ['reserved', 'kept']);
$job = json_decode(pogo_queue_reserve(['own'], 60));
pogo_lock_acquire('account', 'me', 0, ['tied' => true]);
$task = pogo_dispatch('Message');

interrupted('pogo_queue_reserve', ['empty'], 3600);
echo holds('account'), ' ';
interrupted('pogo_queue_reserve_many', ['empty'], 5, 3600);
echo holds('account'), ' ';
interrupted('pogo_await', pogo_dispatch('Message', [], 'nobody'), 3600);
echo holds('account'), ' ', json_decode(pogo_await($task, 60))->class, ' ', pogo_queue_ack('own', $job->id), ' ';

frankenphp_handle_request(function (string $message) use (&$job): void {
    $job = json_decode($message);
    pogo_worker_keep();
});
interrupted('pogo_worker_wait', 3600);
interrupted('pogo_worker_sleep', 3600);
interrupted('frankenphp_handle_request', fn () => null);
echo pogo_queue_ack('own', $job->id), "\n";
