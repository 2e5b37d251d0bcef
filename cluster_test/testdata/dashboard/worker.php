<?php

// Does what a job's payload says: prints "print", reports "report", takes "lock" for its attempt, and then fails with
// "fail", throws "throw", is postponed while it holds what "postpone" names, runs on, runs the file "include", or is
// done.

declare(strict_types=1);

$handle = static function (string $message): void {
    $job = json_decode($message, true, 512, JSON_THROW_ON_ERROR);
    $plan = json_decode($job['payload'], true, 512, JSON_THROW_ON_ERROR);
    echo $plan['print'] ?? '';
    if (isset($plan['report'])) {
        pogo_queue_report($job['queue'], $job['id'], $plan['report']);
    }
    if (isset($plan['lock'])) {
        pogo_lock_acquire($plan['lock'], 'worker', 0, ['tied' => true]);
    }
    match (true) {
        isset($plan['fail']) => pogo_queue_fail($job['queue'], $job['id'], $plan['fail']),
        isset($plan['throw']) => throw new RuntimeException($plan['throw']),
        isset($plan['postpone']) => pogo_queue_postpone($job['queue'], $job['id'], 3600, $plan['postpone']),
        isset($plan['run_on']) => sleep(3600),
        isset($plan['include']) => require $plan['include'],
        default => pogo_queue_ack($job['queue'], $job['id']),
    };
};
while (frankenphp_handle_request($handle)) {
}
