<?php

// A worker with short jobs and async acks. A payload names what its job does; any other job only acks.

declare(strict_types=1);

function record(string $name): string
{
    return getenv('E2E_RECORD') . "/$name";
}

function note(stdClass $job, string $what, mixed $result): void
{
    $line = ['what' => $what, 'job' => $job->job, 'attempts' => $job->attempts, 'result' => $result];
    file_put_contents(record("$job->queue.jsonl"), json_encode($line) . "\n", FILE_APPEND | LOCK_EX);
}

function isOpen(stdClass $job): bool
{
    return file_exists(record("$job->queue.open"));
}

/** The ids of the later jobs that are reserved. With one process, they are reserved ahead. */
function behind(stdClass $job): array
{
    $ids = array_column(json_decode(pogo_queue_list($job->queue, 'reserved', 1000))->jobs, 'id');

    return array_values(array_filter($ids, fn (string $id): bool => strnatcmp($id, $job->job) > 0));
}

/** Acts in the first job that finds others reserved ahead. A test could not: they go back too soon. */
function once(stdClass $job, callable $act): void
{
    if (!file_exists(record("$job->queue.acted")) && count($ids = behind($job)) > 1) {
        touch(record("$job->queue.acted"));
        note($job, 'found', $ids[0]);
        note($job, 'acted', $act($ids[0]));
    }
}

function waitAtGate(stdClass $job): void
{
    while (!isOpen($job)) {
        usleep(5_000);
    }
}

/** A delete may be late for a job that is reserved ahead, so this waits until the node has let go of it. */
function deleteBehind(stdClass $job, string $next): int
{
    $code = pogo_queue_delete($job->queue, $next);
    while (in_array($next, behind($job), true)) {
        usleep(1_000);
    }

    return $code;
}

$handle = static function (string $message): void {
    $job = json_decode($message);
    [$queue, $id] = [$job->queue, $job->id];
    $ack = fn (): int => pogo_queue_ack_async($queue, $id);
    note($job, 'start', $job->ahead ?? false);

    $result = match ($job->payload) {
        'long' => once($job, fn () => waitAtGate($job)),
        'pause' => once($job, fn () => json_decode(pogo_queue_pause($queue))->code),
        'delete' => once($job, fn (string $next) => deleteBehind($job, $next)),
        'look' => count(behind($job)),
        'feed' => isOpen($job) || pogo_queue_push_many($queue, [...array_fill(0, 199, 'short'), 'feed']),
        'crash' => [$ack(), posix_kill(getmypid(), SIGKILL)],
        'unique' => [$ack(), json_decode(pogo_queue_push_with($queue, 'short', ['unique_key' => $job->name]))->code],
        'wrong' => [pogo_queue_ack_async('nowhere', $id), pogo_queue_ack_async($queue, 'x'), $ack()],
        'twice' => [$ack(), $ack(), pogo_queue_ack($queue, $id)],
        'ack, fail' => [$ack(), pogo_queue_fail($queue, $id, 'too late')],
        'fail, ack' => [pogo_queue_fail($queue, $id, 'by wish'), $ack()],
        'many, ack' => [json_decode(pogo_queue_settle_many([(array) $job + ['fail' => 'by wish']]))->code, $ack()],
        default => strlen($job->payload),
    };

    is_array($result) || $ack();
    note($job, 'end', $result);
};

while (frankenphp_handle_request($handle)) {
}
