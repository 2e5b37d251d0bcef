<?php

// A job's payload is a word and the milliseconds that it takes. Each job appends "<start> <end> <word>" to RECORD, with
// times in microseconds. The word "blocked" holds the job's group for a day instead.

declare(strict_types=1);

$record = fopen(getenv('RECORD'), 'a');
$handle = static function (string $message) use ($record): void {
    $start = microtime(true);
    $job = json_decode($message, true, 512, JSON_THROW_ON_ERROR);
    [$word, $millis] = explode(' ', $job['payload']);
    if ($word === 'blocked') {
        pogo_queue_postpone($job['queue'], $job['id'], 86400.0, 'group');
        return;
    }

    usleep(1000 * (int) $millis);
    fwrite($record, sprintf("%d %d %s\n", $start * 1e6, microtime(true) * 1e6, $word));
    pogo_queue_ack_async($job['queue'], $job['id']); // a plain ack without work_ahead
};

while (frankenphp_handle_request($handle)) {
}
