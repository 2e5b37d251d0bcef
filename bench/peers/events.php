<?php
// One publisher of events.go. It answers the microseconds of each call after the warming up, at least one.
['first' => $due, 'every' => $every, 'warm' => $warm, 'end' => $end, 'channels' => $channels] = $_GET;

$publish = fn ($channel, $data) => pogo_websocket_publish('bench', $channel, 'e', $data) === 0;
if ($_GET['socket'] !== '') {
    $node = stream_socket_client("unix://$_GET[socket]");
    $publish = fn ($channel, $data) => fwrite($node, "$channel $data\n") && fgets($node) === "true\n";
}

$took = [];
$text = str_repeat('x', 236); // 256 bytes in all
for (; max($due, $now = microtime(true) * 1e6) < $end || $took === []; $due += $every) {
    if ($due > $now) {
        usleep((int) ($due - $now));
    }

    $channel = 'c' . mt_rand(0, $channels - 1);
    $at = (int) (microtime(true) * 1e6);
    $data = "\"@$at@$text\"";
    $begin = hrtime(true);
    $publish($channel, $data) or throw new RuntimeException('an event was refused');
    if ($at >= $warm) {
        $took[] = (hrtime(true) - $begin) / 1e3;
    }
}
echo json_encode($took);
