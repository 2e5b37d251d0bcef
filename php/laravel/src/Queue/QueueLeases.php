<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Laravel\Node;

/**
 * Knows how long each queue lends a job that has no time-out of its own. That spares most jobs a touch, which is a
 * commit.
 *
 * @internal
 */
final class QueueLeases
{
    /** Seconds after which it asks again, because a reload may have changed visibility_timeout. */
    private const REMEMBER_FOR = 1;

    /** @var array<string, int> seconds, by queue */
    private array $known = [];

    private int $knownUntil = 0;

    /** 0 if the node does not answer. */
    public function secondsOf(string $queue): int
    {
        if (time() >= $this->knownUntil) {
            $this->known = [];
            $this->knownUntil = time() + self::REMEMBER_FOR;
        }

        $ask = static fn (): int => (int) (Node::status($queue)[0]['visibility_timeout'] ?? 0);

        return $this->known[$queue] ??= (int) rescue($ask, report: false);
    }
}
