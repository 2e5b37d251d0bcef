<?php

declare(strict_types=1);

namespace Pogod\Http;

use SensitiveParameter;

/**
 * One request and its answer. PHP's http:// wrapper has no unix sockets, and does not tell whether a request was sent.
 *
 * No connection is kept. A push on one that the node is just closing would have an unknown outcome, and a forked
 * child would end its parent's TLS session.
 *
 * @internal
 */
final class Connection
{
    private const CONNECT_SECONDS = 10;
    private const MOST_HEAD = 64 << 10;
    private const MOST_BODY = 32 << 20;
    private const PIECE = 256 << 10;

    /** @var resource */
    private mixed $stream;

    /** The first of PHP's warnings. For TLS only that has the cause. */
    private ?string $warning = null;

    private readonly float $deadline;

    private function __construct(private readonly Address $address, private readonly float $timeout)
    {
        $this->deadline = hrtime(true) / 1e9 + $timeout;
    }

    /**
     * @param string      $request   all of it. A server does nothing before it has the last byte.
     * @param string|null $authority a file of the certificates to trust, in place of the system's
     * @param float       $timeout   seconds for the whole exchange
     *
     * @return array{int, string, string} status, body and head
     *
     * @throws Unsent|Lost
     */
    public static function exchange(
        Address $address,
        #[SensitiveParameter] string $request,
        ?string $authority,
        float $timeout,
    ): array {
        $connection = new self($address, $timeout);

        // An application's handler would make an exception of a warning, and hide what has become of the request.
        set_error_handler($connection->noteWarning(...), E_WARNING | E_NOTICE);
        try {
            $connection->open($authority);

            return $connection->send($request) ? $connection->receive() : $connection->receiveRefusal();
        } finally {
            isset($connection->stream) && fclose($connection->stream);
            restore_error_handler();
        }
    }

    private function noteWarning(int $level, string $message): bool
    {
        $this->warning ??= preg_replace(['/^\w+\(\): /', '/\s+/'], ['', ' '], $message);

        return true;
    }

    private function open(?string $authority): void
    {
        $context = stream_context_create([
            'socket' => ['tcp_nodelay' => true],
            'ssl' => ['crypto_method' => STREAM_CRYPTO_METHOD_TLSv1_2_CLIENT | STREAM_CRYPTO_METHOD_TLSv1_3_CLIENT]
                + ($authority === null ? [] : ['cafile' => $authority]),
        ]);
        if (preg_match('/\[(.*)\]/', $this->address->host, $ip)) {
            stream_context_set_option($context, 'ssl', 'peer_name', $ip[1]); // PHP would keep the brackets
        }

        $seconds = min($this->timeout, self::CONNECT_SECONDS);
        $this->stream = stream_socket_client($this->address->remote, $code, $error, $seconds, context: $context)
            ?: throw new Unsent("no node is reachable at {$this->address->name}: " . $this->explain($error));
    }

    private function explain(string $error): string
    {
        return $error === 'Permission denied' && str_starts_with($this->address->remote, 'unix:')
            ? "$error (set [node] group, add this user to that group, then log in again or restart php-fpm; "
                . 'if you have set [node] socket, set POGOD_SOCKET too)'
            : ($error ?: $this->warning ?? 'the connection failed');
    }

    /** False if the last byte was not sent. */
    private function send(#[SensitiveParameter] string $request): bool
    {
        for ($sent = 0; $sent < strlen($request); $sent += $written) {
            $written = $this->hasTime() ? fwrite($this->stream, substr($request, $sent, self::PIECE)) : false;
            if (!$written) {
                return false;
            }
        }

        return true;
    }

    /** A server that refuses a request by its head may answer and close before it has the body. */
    private function receiveRefusal(): array
    {
        try {
            [$status, $body, $head] = $this->receive();
        } catch (Lost) {
            $status = 0;
        }

        return $status >= 400 && $status < 500
            ? [$status, $body, $head]
            : throw new Unsent("{$this->address->name} did not take the whole request");
    }

    private function receive(): array
    {
        do {
            $head = $this->readHead();
            $status = (int) substr($head, strlen('HTTP/1.1 '), 3);
        } while ($status < 200);

        return [$status, match (true) {
            preg_match('/^transfer-encoding:\s*chunked\s*$/mi', $head) === 1 => $this->readChunks(),
            preg_match('/^content-length:\s*(\d+)\s*$/mi', $head, $length) === 1 => $this->read((int) $length[1]),
            default => $this->readToEnd(),
        }, $head];
    }

    private function readHead(): string
    {
        $head = $this->readLine();
        preg_match('~^HTTP/1\.[01] \d{3}\s~', $head) || throw $this->lost('is not HTTP');

        while (trim($line = $this->readLine()) !== '') {
            $head .= $line;
            strlen($head) <= self::MOST_HEAD || throw $this->lost('is too long');
        }

        return $head;
    }

    private function readChunks(): string
    {
        for ($body = '';; $this->readLine()) {
            preg_match('/^[\da-f]{1,7}\b/i', $this->readLine(), $digits) || throw $this->lost('is not HTTP');
            if (($size = hexdec($digits[0])) === 0) {
                return $body;
            }
            strlen($body) + $size <= self::MOST_BODY || throw $this->lost('is too long');
            $body .= $this->read($size);
        }
    }

    private function readLine(): string
    {
        $line = $this->hasTime() ? (string) fgets($this->stream, self::MOST_HEAD) : '';

        return str_ends_with($line, "\n") ? $line : throw $this->cutOff();
    }

    private function read(int $length): string
    {
        $length <= self::MOST_BODY || throw $this->lost('is too long');
        $bytes = $this->readUpTo($length);

        return strlen($bytes) === $length ? $bytes : throw $this->cutOff();
    }

    private function readToEnd(): string
    {
        $bytes = $this->readUpTo(self::MOST_BODY);

        return feof($this->stream) ? $bytes : throw $this->cutOff();
    }

    private function readUpTo(int $length): string
    {
        $bytes = '';
        while (strlen($bytes) < $length && $this->hasTime()) {
            $piece = (string) fread($this->stream, min($length - strlen($bytes), self::PIECE));
            if ($piece === '') {
                break;
            }
            $bytes .= $piece;
        }

        return $bytes;
    }

    /** Gives the stream's next call what is left of the time. */
    private function hasTime(): bool
    {
        $left = $this->deadline - hrtime(true) / 1e9;

        return $left > 0 && stream_set_timeout($this->stream, (int) $left, (int) (fmod($left, 1) * 1e6) + 1);
    }

    private function cutOff(): Lost
    {
        $late = stream_get_meta_data($this->stream)['timed_out'] || !$this->hasTime();

        return $this->lost($late ? "did not come within $this->timeout s" : 'was cut off');
    }

    private function lost(string $why): Lost
    {
        return new Lost("the answer from {$this->address->name} $why");
    }
}
