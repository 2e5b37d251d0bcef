<?php

// Passes the connections to its first address on to the second, and writes what the clients send to var/requests.

$listener = stream_socket_server("tcp://$argv[1]");
touch('var/requests');

for ($others = $clients = [];;) {
    $ready = [$listener, ...$others];
    stream_select($ready, $none, $none, null);
    $from = end($ready);

    if ($from === $listener) {
        [$client, $node] = [stream_socket_accept($listener), @stream_socket_client("tcp://$argv[2]")];
        if (!$node) {
            exit;
        }
        $others += [(int) $client => $node, (int) $node => $client];
        $clients[(int) $client] = true;
        continue;
    }

    [$bytes, $to] = [(string) fread($from, 65536), $others[(int) $from]];
    file_put_contents('var/requests', isset($clients[(int) $from]) ? $bytes : '', FILE_APPEND);
    if (!fwrite($to, $bytes)) {
        unset($others[(int) $from], $others[(int) $to]);
        array_map(fclose(...), [$from, $to]);
    }
}
