<?php

// Notes in the directory MARKS when each job starts and ends. The job "held" runs until there is a file "go".

declare(strict_types=1);

$work = static function (string $message): void {
    $job = json_decode($message, true, 512, JSON_THROW_ON_ERROR);
    $marks = $_SERVER['MARKS'];
    file_put_contents("$marks/started", "{$job['payload']}\n", FILE_APPEND);

    while ($job['payload'] === 'held' && !file_exists("$marks/go")) {
        usleep(20_000);
    }

    if (pogo_queue_ack($job['queue'], $job['id']) === 1) {
        file_put_contents("$marks/acked", "{$job['payload']}\n", FILE_APPEND);
    }
};

while (frankenphp_handle_request($work)) {
}
