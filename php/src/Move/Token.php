<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * Names a chunk that is parked, and is the idempotency key of its push. It holds all that decides what is pushed, so a
 * mover that takes over after a kill repeats the very same push.
 *
 * @internal
 */
final class Token
{
    /** pogod keeps a key for 24 hours. The rest allows for clocks that differ. */
    private const TRUSTED_SECONDS = 23 * 3600;

    public readonly int $parkedAt;

    /** A job with a longer payload is no part of the push. */
    public readonly int $mostBytes;

    private readonly int $checksumOfQueue;

    public function __construct(public readonly string $text)
    {
        [$this->parkedAt, $this->mostBytes, $this->checksumOfQueue] = array_map(intval(...), explode('.', $text));
    }

    /** @param string $queue pogod's */
    public static function create(string $queue, int $mostBytes): self
    {
        return new self(implode('.', [time(), $mostBytes, crc32($queue), bin2hex(random_bytes(8))]));
    }

    public function isFor(string $queue): bool
    {
        return $this->checksumOfQueue === crc32($queue);
    }

    public function mayBeForgotten(): bool
    {
        return time() - $this->parkedAt > self::TRUSTED_SECONDS;
    }
}
