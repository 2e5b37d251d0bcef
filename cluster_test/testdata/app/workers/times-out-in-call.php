<?php

// Its jobs time out during a call to the node, and its handler then fails them, as Laravel's does.

declare(strict_types=1);

pogo_worker_on_signal(function (string $signal) use (&$job): void {
    if ($signal === 'timeout') {
        $tied = json_decode(pogo_lock_acquire($job->payload, 'handler', 0, ['tied' => true]))->tied;
        pogo_queue_fail($job->queue, $job->id, $tied ? 'within the attempt' : 'after the attempt');
    }
});

while (
    frankenphp_handle_request(function (string $message) use (&$job): void {
        $job = json_decode($message);
        while (true) {
            match ($job->payload) {
                'commits' => pogo_kv_increment('count'),
                'reserves' => pogo_queue_reserve(['empty'], 3600),
            };
        }
    })
) {
}
