<?php

// A proxy on a free port, which it writes to the file "proxy.port". It passes each request to the socket that is its
// first argument. It counts the requests whose URL contains its second argument. When the count reaches its third, it
// writes the file "proxy.paused", and waits for an order in "proxy.order":
//
//     pass     goes on as usual
//     lose     passes the request on, but not its answer
//     swallow  passes nothing on
//
// If the order ends in " and end", the proxy then answers no further request. The file "proxy.sizes" gets a line with
// the bytes of each answer.

declare(strict_types=1);

[, $socket, $path, $count] = $argv;
$server = stream_socket_server('tcp://127.0.0.1:0');
file_put_contents('proxy.new', explode(':', stream_socket_get_name($server, false))[1]);
rename('proxy.new', 'proxy.port');

while (is_resource($server) && $client = stream_socket_accept($server, -1)) {
    $head = stream_get_line($client, 65536, "\r\n\r\n");
    preg_match('~Content-Length: (\d+)~', $head, $length);
    $body = stream_get_contents($client, (int) $length[1]);

    $order = 'pass';
    if (str_contains(strtok($head, "\r"), $path) && --$count === 0) {
        file_put_contents('proxy.paused', 'paused');
        while (!$order = @file_get_contents('proxy.order')) {
            usleep(5_000);
        }
    }

    if (str_ends_with($order, ' and end')) {
        fclose($server); // before the answer, so that the next request cannot connect
    }
    if (!str_starts_with($order, 'swallow')) {
        $node = stream_socket_client("unix://$socket");
        $head = preg_replace('/Host: \S+/', "Host: localhost\r\nConnection: close", $head, 1);
        fwrite($node, "$head\r\n\r\n$body");
        $answer = stream_get_contents($node);
        file_put_contents('proxy.sizes', strlen($answer) . "\n", FILE_APPEND);
        fwrite($client, str_starts_with($order, 'pass') ? $answer : '');
    }
    fclose($client);
}
