<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Node\Clock;
use SensitiveParameter;

/**
 * One request and its answer. PHP's http:// wrapper has no unix sockets, and does not tell whether a request was sent.
 *
 * @internal
 */
final class Exchange
{
    private const MOST_HEAD = 64 << 10;
    private const MOST_BODY = 32 << 20;
    private const PIECE = 256 << 10;

    /** Whether the stream can take another request. */
    public bool $leavesOpen = false;

    /** What was read of the answer while waiting for it. */
    private string $first = '';

    /** @param resource $stream */
    public function __construct(
        private readonly mixed $stream,
        private readonly Address $address,
        private readonly Request $request,
        private float $deadline,
    ) {
    }

    /**
     * @param string $bytes the whole request. A server does nothing before it has the last byte.
     *
     * @return array{int, string, string} status, body and head
     *
     * @throws Unsent|Lost|Interrupted
     */
    public function run(#[SensitiveParameter] string $bytes): array
    {
        if (!$this->send($bytes)) {
            return $this->receiveRefusal();
        }
        if ($this->request->stops !== null) {
            $this->awaitAnswer($this->request->stops);
        }

        // After an error of the node, a balancer should get to choose another.
        [$status, $body, $head] = $this->receive();
        $this->leavesOpen = $status < 500 && preg_match('~\AHTTP/1\.0|^connection:.*\bclose\b~mi', $head) === 0;

        return [$status, $body, $head];
    }

    /** A signal ends stream_select(), but no read. With TLS, a stream may be readable before the answer has come. */
    private function awaitAnswer(Closure $stops): void
    {
        $canSelect = $this->select(0); // not with a descriptor above 1,023
        stream_set_blocking($this->stream, false);

        while ($this->first === '' && !stream_get_meta_data($this->stream)['eof'] && $this->hasTime()) {
            if ($stops()) {
                throw new Interrupted();
            }
            $hasWaited = $canSelect ? $this->select(1) : time_nanosleep(0, 5_000_000) === true;
            if (!$hasWaited && $this->request->isLongPoll()) {
                throw new Interrupted();
            }
            $this->first = (string) fread($this->stream, 1);
        }

        stream_set_blocking($this->stream, true);
    }

    private function select(int $seconds): bool
    {
        $streams = [$this->stream];
        $none = null;

        return stream_select($streams, $none, $none, $seconds) !== false;
    }

    /** False if the last byte was not sent. */
    private function send(#[SensitiveParameter] string $request): bool
    {
        for ($sent = 0; $sent < strlen($request); $sent += $written) {
            $written = $this->hasTime() ? fwrite($this->stream, substr($request, $sent, self::PIECE)) : false;
            if (!$written) {
                return false;
            }
            $this->noteProgress();
        }

        return true;
    }

    /**
     * A server that refuses a request by its head may answer and close before it has the body.
     *
     * @return array{int, string, string}
     */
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

    /** @return array{int, string, string} */
    private function receive(): array
    {
        do {
            $head = $this->readHead();
            $status = (int) substr($head, strlen('HTTP/1.1 '), 3);
        } while ($status < 200);

        return [$status, match (true) {
            $status === 204 || $status === 304 => '',
            preg_match('/^transfer-encoding:\s*chunked\s*$/mi', $head) === 1 => $this->readChunks(),
            preg_match('/^content-length:\s*(\d+)\s*$/mi', $head, $length) === 1 => $this->read((int) $length[1]),
            default => $this->readToEnd(),
        }, $head];
    }

    private function readHead(): string
    {
        $head = $this->first . $this->readLine();
        $this->first = '';
        if (!preg_match('~^HTTP/1\.[01] \d{3}\s~', $head)) {
            throw $this->lost('is not HTTP');
        }

        return $head . $this->readFields();
    }

    /** Reads up to an empty line. */
    private function readFields(): string
    {
        $fields = '';
        for ($line = $this->readLine(); trim($line) !== ''; $line = $this->readLine()) {
            $fields .= $line;
            if (strlen($fields) > self::MOST_HEAD) {
                throw $this->lost('is too long');
            }
        }

        return $fields;
    }

    private function readChunks(): string
    {
        for ($body = '';; $this->readLine()) {
            if (!preg_match('/^0*[\da-f]{1,7}\b/i', $this->readLine(), $digits)) {
                throw $this->lost('is not HTTP');
            }
            $size = hexdec($digits[0]);
            if ($size === 0) {
                $this->readFields();

                return $body;
            }
            if (strlen($body) + $size > self::MOST_BODY) {
                throw $this->lost('is too long');
            }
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
        if ($length > self::MOST_BODY) {
            throw $this->lost('is too long');
        }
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
            $this->noteProgress();
        }

        return $bytes;
    }

    /** The short tries of a worker are to find a node that hangs. They must not cut a large job off on a slow line. */
    private function noteProgress(): void
    {
        if ($this->request->patience > 0) {
            $this->deadline = max($this->deadline, Clock::now() + Request::SHORT_TRY);
        }
    }

    /** Gives the stream's next call what is left of the time. */
    private function hasTime(): bool
    {
        $left = $this->deadline - Clock::now();

        return $left > 0 && stream_set_timeout($this->stream, (int) $left, (int) (fmod($left, 1) * 1e6) + 1);
    }

    private function cutOff(): Lost
    {
        $late = stream_get_meta_data($this->stream)['timed_out'] || !$this->hasTime();

        return $late
            ? new Lost("the answer from {$this->address->name} did not come within {$this->request->timeout} s", true)
            : $this->lost('was cut off');
    }

    private function lost(string $why): Lost
    {
        return new Lost("the answer from {$this->address->name} $why");
    }
}
