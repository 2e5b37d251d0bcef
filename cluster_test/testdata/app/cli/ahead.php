<?php

// A loop that works ahead on the queues "urgent" and "usual". It prints "ok", or throws.

declare(strict_types=1);

function check(bool $holds, string $otherwise): void
{
    $holds || throw new LogicException($otherwise);
}

function take(): ?stdClass
{
    return json_decode(pogo_queue_reserve_ahead(['urgent']))
        ?: json_decode(pogo_queue_reserve_ahead(['usual']))
        ?: null;
}

/** Whether the last job has come from a tray. */
function isFromTray(): bool
{
    foreach (glob('/proc/self/fd/*') as $file) {
        if (str_contains((string) @readlink($file), 'progress.tray-')) {
            return str_ends_with(file_get_contents($file), 'B');
        }
    }

    return false;
}

/** Runs jobs until one has come from a tray, and returns that one unsettled. Each must come once, and in its order. */
function nextFromTray(): stdClass
{
    static $pushed = 0, $ran = 0;
    while (true) {
        $job = take();
        if ($job === null) {
            check($pushed < 200_000, 'no job comes from a tray');
            pogo_queue_push_many('usual', array_map(strval(...), range($pushed + 1, $pushed += 1000)));
            continue;
        }

        check([$job->payload, $job->attempts] === [(string) ++$ran, 1], "job $ran is " . json_encode($job));
        if (isFromTray()) {
            return $job;
        }
        ack($job);
    }
}

function ack(stdClass $job): void
{
    check(pogo_queue_ack_async($job->queue, $job->id) === 1, "job $job->payload is not acked");
}

$job = nextFromTray();
pogo_queue_push('urgent', 'own');
ack($job);
$job = take();
check($job->payload === 'own', 'its own urgent job does not come next');
ack($job);

// A child has its own connection. It reports on its parent's job, and takes none of the tray's.
$job = nextFromTray();
if (pcntl_fork() === 0) {
    $isTaken = json_decode(pogo_queue_report($job->queue, $job->id, ['progress' => ['done' => 1]]))->code === 1;
    exit($isTaken && !isFromTray() ? 0 : 1);
}
pcntl_wait($status);
check($status === 0, 'the report of a child is refused');
ack($job);

$job = nextFromTray();
usleep(150_000);
$reserved = fn (): int => json_decode(pogo_queue_status('usual'))->queues[0]->reserved;
for ($tries = 0; $reserved() > 1; usleep(10_000)) {
    check(++$tries < 1000, 'the jobs behind a slow one do not go back');
}
ack($job);

ack(nextFromTray());
echo 'ok';
