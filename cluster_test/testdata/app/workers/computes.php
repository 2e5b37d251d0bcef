<?php

declare(strict_types=1);

// Repeats the same computations until a signal has come in the middle of them, and notes whether all rounds
// have had the same result. Its handler forgives a time-out.

function sum(int $n): int
{
    $sum = 0;
    for ($i = 0; $i < $n; $i++) {
        $sum = ($sum + ($i & 0xff)) & 0xffffffffffff;
    }
    return $sum;
}

function orbit(int $n): float
{
    $x = 0.25;
    for ($i = 0; $i < $n && $x * $x < 4.0; $i++) {
        $x = 3.9 * $x * (1.0 - $x);
    }
    return $x;
}

// It fails if a signal ends it early.
function select(): bool
{
    $pair = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
    $none = null;
    return @stream_select($pair, $none, $none, 0, 200_000) === 0;
}

// Only a signal ends its second call.
function stuck(): bool
{
    static $calls = 0;
    $pair = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
    $none = null;
    @stream_select($pair, $none, $none, 3600 * $calls++);
    return true;
}

$heard = false;
pogo_worker_on_signal(function () use (&$heard): bool {
    return $heard = true;
});

$handler = function (string $message) use (&$heard): void {
    $job = json_decode($message, true);
    $compute = $job['payload'];
    $heard = false;
    $want = $compute(5_000_000);
    touch(getenv('E2E_RECORD') . "/began-$job[job]");

    $right = opcache_get_status(false)['jit']['on'];
    while (!$heard) {
        $right = $compute(5_000_000) === $want && $right;
    }
    file_put_contents(getenv('E2E_RECORD') . "/result-$job[job]", $right ? 'right' : 'wrong');
    pogo_queue_ack($job['queue'], $job['id']);
};
while (frankenphp_handle_request($handler)) {
    continue;
}
