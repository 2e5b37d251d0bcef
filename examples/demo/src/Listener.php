<?php

declare(strict_types=1);

namespace Shop;

use RuntimeException;

/** Just enough of a WebSocket client to stay subscribed. A real shop uses pusher-js or Laravel Echo. */
final class Listener
{
    private const KEY = 'shop-key';
    private const SECRET = 'a secret of this example';

    /** @var resource */
    private mixed $socket;

    private string $id;

    public function __construct(string $address)
    {
        $this->socket = stream_socket_client("tcp://$address") ?: throw new RuntimeException("No hub at $address");
        fwrite($this->socket, implode("\r\n", [
            'GET /app/' . self::KEY . '?protocol=7 HTTP/1.1',
            "Host: $address",
            'Connection: Upgrade',
            'Upgrade: websocket',
            'Sec-WebSocket-Version: 13',
            'Sec-WebSocket-Key: ' . base64_encode(random_bytes(16)),
            "\r\n",
        ]));

        for ($heard = ''; !preg_match('/socket_id\D+(\d+\.\d+)\D/', $heard, $found);) {
            $heard .= fread($this->socket, 1);
            if (feof($this->socket)) {
                throw new RuntimeException("The hub refused the socket: $heard");
            }
        }
        $this->id = $found[1];
        stream_set_blocking($this->socket, false);
    }

    public function subscribe(string $channel, ?int $user = null): void
    {
        $data = ['channel' => $channel];
        if ($user !== null) {
            $data['channel_data'] = json_encode(['user_id' => (string) $user]);
        }
        $data['auth'] = self::KEY . ':' . hash_hmac('sha256', implode(':', [$this->id, ...$data]), self::SECRET);
        $this->send('pusher:subscribe', $data);
    }

    /** Drops what has come, and shows the hub that the client is there. */
    public function stay(): void
    {
        stream_get_contents($this->socket);
        $this->send('pusher:ping', []);
    }

    /** @param array<string, string> $data */
    private function send(string $event, array $data): void
    {
        $text = json_encode(['event' => $event, 'data' => (object) $data], JSON_THROW_ON_ERROR);
        $length = strlen($text) < 126 ? chr(0x80 | strlen($text)) : "\xFE" . pack('n', strlen($text));
        // A mask of zeros leaves the text as it is.
        fwrite($this->socket, "\x81$length\0\0\0\0$text");
    }
}
