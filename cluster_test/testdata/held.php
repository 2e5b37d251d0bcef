<?php

declare(strict_types=1);

// Holds each job until the file PAYLOAD.end is beside this script, and then acks it. It makes PAYLOAD.began first.
// Meanwhile the PHP that HELD_PHP names runs for the job, as a command that it has started would.
$hold = static function (string $message): void {
    $job = json_decode($message, true, 512, JSON_THROW_ON_ERROR);
    $name = __DIR__ . '/' . $job['payload'];
    $waiting = 'touch("$argv[1].began"); while (is_file("$argv[1].began") && !is_file("$argv[1].end")) usleep(10000);';
    proc_close(proc_open([getenv('HELD_PHP'), '-r', $waiting, $name], [], $pipes));
    pogo_queue_ack($job['queue'], $job['id']);
};

while (frankenphp_handle_request($hold)) {
}
