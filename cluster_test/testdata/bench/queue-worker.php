<?php
while (frankenphp_handle_request(static function (string $message): void {
    $job = json_decode($message, true);
    if (str_starts_with($job['payload'], 'udp:')) { // public/handler.php wants to know when this ran
        $now = hrtime(true);
        fwrite(stream_socket_client($job['payload']), (string) $now);
    }
    pogo_queue_ack($job['queue'], $job['id']);
})) {
}
