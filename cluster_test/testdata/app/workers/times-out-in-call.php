<?php

// Its jobs time out during a call to the node, and its handler then fails them, as Laravel's does.

declare(strict_types=1);

pogo_worker_on_signal(function (string $signal) use (&$job): void {
    if ($signal === 'timeout') {
        $lock = json_decode(pogo_lock_get($job->payload))->ok ? 'held' : 'free';
        pogo_queue_fail($job->queue, $job->id, "by its handler, with the lock $lock");
    }
});

while (
    frankenphp_handle_request(function (string $message) use (&$job): void {
        $job = json_decode($message);
        pogo_lock_acquire($job->payload, 'job', 0, ['tied' => true]);
        while (true) {
            match ($job->payload) {
                'commits' => pogo_kv_increment('count'),
                'reserves' => pogo_queue_reserve(['empty'], 3600),
            };
        }
    })
) {
}
