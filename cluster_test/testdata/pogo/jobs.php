<?php

declare(strict_types=1);

$handle = static function (string $message): void {
    $job = json_decode($message);
    pogo_websocket_publish('shop', 'news', 'done', json_encode($job->payload));
    pogo_queue_ack($job->queue, $job->id);
};

while (frankenphp_handle_request($handle)) {
}
