<?php

// Runs the jobs of the queue "default". What is above the loop runs once in each process.

declare(strict_types=1);

if (is_file(__DIR__ . '/vendor/autoload.php')) {
    require __DIR__ . '/vendor/autoload.php';
}

// A job that throws, or that is not acked, is tried again.
$handle = static function (string $message): void {
    $job = json_decode($message, true, flags: JSON_THROW_ON_ERROR);

    echo "Job done: {$job['payload']}\n"; // your work goes here

    pogo_queue_ack($job['queue'], $job['id']);
};

while (frankenphp_handle_request($handle)) {
    gc_collect_cycles();
}
