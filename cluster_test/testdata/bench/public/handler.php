<?php
// Pushes n jobs to idle workers, and tells how long it took until each handler ran, in microseconds.
$told = stream_socket_server('udp://127.0.0.1:0', flags: STREAM_SERVER_BIND);
$took = [];
for ($i = 0; $i < $_GET['n']; $i++) {
    usleep(2000);
    $start = hrtime(true);
    pogo_queue_push('cycle', 'udp://' . stream_socket_get_name($told, false));
    $took[] = intdiv((int) fread($told, 32) - $start, 1000);
}
echo json_encode($took);
