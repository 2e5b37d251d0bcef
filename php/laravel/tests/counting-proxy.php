<?php

// Passes connections on to the address in its argument, and writes the first line of each request to proxy.requests.

declare(strict_types=1);

$server = stream_socket_server('tcp://127.0.0.1:0');
file_put_contents('proxy.address', stream_socket_get_name($server, false));

$peers = [];
while (true) {
    $ready = [$server, ...$peers];
    stream_select($ready, $none, $none, null);
    $from = reset($ready);
    if ($from === $server) {
        $client = stream_socket_accept($server);
        $node = stream_socket_client("tcp://$argv[1]");
        $peers += [(int) $client => $node, (int) $node => $client];
        continue;
    }

    $to = $peers[(int) $from];
    $bytes = (string) fread($from, 65536);
    if (preg_match('~^[A-Z]+ /.*\n~', $bytes, $line)) {
        file_put_contents('proxy.requests', $line[0], FILE_APPEND);
    }
    if (!fwrite($to, $bytes)) {
        unset($peers[(int) $from], $peers[(int) $to]);
        array_map(fclose(...), [$from, $to]);
    }
}
