<?php

declare(strict_types=1);

$handle = static function (string $message): void {
    $job = json_decode($message, true);
    $nodeHome = basename(dirname(getenv('POGOD_SOCKET')));
    touch(__DIR__ . "/$nodeHome.busy");

    while (!file_exists(__DIR__ . '/gate.open')) {
        usleep(10_000);
    }

    touch(__DIR__ . "/{$job['payload']}.done");
    pogo_queue_ack($job['queue'], $job['id']);
};

while (frankenphp_handle_request($handle)) {
}
