<?php

// Takes and releases locks n times, and answers with a list of microseconds.
//
// - cycle: how long each pair of calls took, on a lock of its own.
// - prepare: takes n locks for the holder.
// - holder: when each call of release began. Before each, it gives the waiter time to fall asleep.
// - waiter: when it had each of these locks.

declare(strict_types=1);

function must(string $answer): void
{
    if (!str_starts_with($answer, '{"ok":true')) {
        http_response_code(500);
        exit($answer);
    }
}

function micros(): int
{
    return intdiv(hrtime(true), 1000); // the same clock in every process
}

function cycle(int $round): int
{
    $start = micros();
    must(pogo_lock_acquire('cycle' . getmypid(), 'owner', 60));
    must(pogo_lock_release('cycle' . getmypid(), 'owner'));

    return micros() - $start;
}

function holder(int $round): int
{
    usleep(10_000);
    $start = micros();
    must(pogo_lock_release("turn$round", 'holder'));

    return $start;
}

function waiter(int $round): int
{
    must(pogo_lock_acquire("turn$round", 'waiter', 0.001, ['wait' => 60]));

    return micros();
}

function prepare(int $round): int
{
    must(pogo_lock_acquire("turn$round", 'holder', 0, ['wait' => 60]));

    return 0;
}

$role = match ($_GET['role']) {
    'cycle' => cycle(...),
    'prepare' => prepare(...),
    'holder' => holder(...),
    'waiter' => waiter(...),
};
set_time_limit(0);
header('Content-Type: application/json');
echo json_encode(array_map($role, range(1, (int) $_GET['n'])));
