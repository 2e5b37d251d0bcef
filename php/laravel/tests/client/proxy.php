<?php

// A proxy on a free port, which it writes to the file "proxy.port". It passes each request to the socket that is its
// argument, and then treats the answer as the first part of the path says.

declare(strict_types=1);

$server = stream_socket_server('tcp://127.0.0.1:0');
file_put_contents('proxy.new', explode(':', stream_socket_get_name($server, false))[1]);
rename('proxy.new', 'proxy.port');

while ($client = stream_socket_accept($server, -1)) {
    $head = stream_get_line($client, 65536, "\r\n\r\n");
    preg_match('~^\w+ (/(\w+)).*Content-Length: (\d+)~s', $head, $parts);
    [, $prefix, $way, $length] = $parts;

    if (in_array($way, ['301', '403', '413'], true)) { // without reading the body
        fwrite($client, "HTTP/1.1 $way No\r\nLocation: /whole\r\nContent-Length: 2\r\n\r\nno");
    } elseif ($way !== 'deaf') {
        $node = stream_socket_client("unix://$argv[1]");
        $head = preg_replace(["~$prefix~", '/Host: \S+/'], ['', "Host: localhost\r\nConnection: close"], $head, 1);
        fwrite($node, "$head\r\n\r\n" . stream_get_contents($client, (int) $length));
        $answer = stream_get_contents($node);
        $body = explode("\r\n\r\n", $answer, 2)[1];
        $pieces = [...str_split($body, 26), ''];
        $chunks = array_map(fn ($chunk) => sprintf("%08x;x\r\n%s\r\n", strlen($chunk), $chunk), $pieces);

        fwrite($client, match ($way) {
            'whole' => $answer,
            'chunked' => "HTTP/1.1 103 Hints\r\n\r\nHTTP/1.1 200\r\ntransfer-encoding: chunked\r\n\r\n" . join($chunks),
            'endless' => "HTTP/1.0 200 OK\r\n\r\n$body",
            'cut' => substr($answer, 0, -5),
            'dropped' => '',
            'silent' => (string) fread($client, 1), // until the client gives up
            'garbled' => "SSH-2.0\r\n",
            '200', '500', '502', '503', '504' => "HTTP/1.1 $way No\r\n\r\n{\"detail\":\"sorry\"}",
        });
    }
    fclose($client);
}
