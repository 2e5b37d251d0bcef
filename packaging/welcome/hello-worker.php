<?php

// Greets the payload of each job in the node's log. It serves only the queue "hello", so it never acks a job that an
// application has pushed for its own workers.

declare(strict_types=1);

$greet = static function (string $message): void {
    $job = json_decode($message, true, 512, JSON_THROW_ON_ERROR);
    echo "hello, {$job['payload']}\n";
    pogo_queue_ack($job['queue'], $job['id']);
};

while (frankenphp_handle_request($greet)) {
}
