<?php

// A worker whose jobs fail, with the report as their reason.
declare(strict_types=1);

require __DIR__ . '/find.php';

$handle = static function (string $message): void {
    $job = json_decode($message);
    pogo_queue_fail($job->queue, $job->id, faults());
};
while (frankenphp_handle_request($handle)) {
}
