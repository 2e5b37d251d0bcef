<?php

declare(strict_types=1);

namespace Shop;

use RuntimeException;

/** Lets only one process of the cluster do a thing at a time. */
final class Lock
{
    /** The answer's code while somebody else has the lock. */
    private const HELD = 7;

    /**
     * @param float                $seconds until it expires; 0: never
     * @param array<string, mixed> $options as of pogo_lock_acquire
     * @return ?string the owner, who can release it; null if it is held
     */
    public static function take(string $name, float $seconds, array $options = []): ?string
    {
        $owner = bin2hex(random_bytes(8));
        $answer = json_decode(pogo_lock_acquire($name, $owner, $seconds, $options), true);
        if (!$answer['ok'] && $answer['code'] !== self::HELD) {
            throw new RuntimeException("The lock $name was refused: {$answer['message']}");
        }

        return $answer['ok'] ? $owner : null;
    }

    /** Waits for a lock, and holds it until this attempt of a job ends, even if its process is killed. */
    public static function forThisAttempt(string $name): void
    {
        self::take($name, 0, ['tied' => true, 'wait' => 10]) ?? throw new RuntimeException("The lock $name is held");
    }
}
