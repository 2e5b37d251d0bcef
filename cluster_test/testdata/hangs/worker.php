<?php

declare(strict_types=1);

require __DIR__ . '/Hang.php';

$handle = static function (string $message): void {
    $job = json_decode($message);
    Hang::in($job->payload);
    pogo_queue_ack($job->queue, $job->id);
};

while (frankenphp_handle_request($handle)) {
    continue;
}
