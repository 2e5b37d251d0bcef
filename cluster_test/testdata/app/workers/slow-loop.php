<?php

// The loop of a framework that is slow between its sleep and its next look for a job.

declare(strict_types=1);

do {
    usleep(300_000);
    while ($job = json_decode(pogo_worker_wait(0), true)) {
        frankenphp_handle_request(static fn () => pogo_queue_ack($job['queue'], $job['id']));
        $line = json_encode(['job' => $job['job'], 'what' => 'done', 'result' => $job['attempts']]);
        file_put_contents(getenv('E2E_RECORD') . '/q.jsonl', "$line\n", FILE_APPEND | LOCK_EX);
    }
} while (pogo_worker_wait(3600) !== 'false');
