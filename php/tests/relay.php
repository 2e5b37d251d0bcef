<?php

// The process of a RequestLog. It passes connections on to the address in its argument.

declare(strict_types=1);

$listener = stream_socket_server('tcp://127.0.0.1:0');
file_put_contents('relay.address', stream_socket_get_name($listener, false));

$peers = [];
$clients = [];
$last = null;
while (true) {
    $ready = [$listener, ...$peers];
    stream_select($ready, $none, $none, null);
    $from = end($ready);

    if ($from === $listener) {
        $client = stream_socket_accept($listener);
        $node = @stream_socket_client("tcp://$argv[1]") ?: exit;
        $peers += [(int) $client => $node, (int) $node => $client];
        $clients[(int) $client] = true;
        continue;
    }

    $bytes = (string) fread($from, 65536);
    if (str_starts_with($bytes, 'POST /')) {
        $now = hrtime(true);
        file_put_contents('relay.requests', sprintf("\nafter %d ms: ", ($now - ($last ?? $now)) / 1e6), FILE_APPEND);
        $last = $now;
    }
    if (isset($clients[(int) $from])) {
        file_put_contents('relay.requests', $bytes, FILE_APPEND);
    }

    $to = $peers[(int) $from];
    if (!fwrite($to, $bytes)) {
        unset($peers[(int) $from], $peers[(int) $to]);
        array_map(fclose(...), [$from, $to]);
    }
}
