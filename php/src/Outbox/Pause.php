<?php

declare(strict_types=1);

namespace Pogod\Outbox;

/**
 * A time that runs out, by a clock that nobody sets. A new one is over.
 *
 * @internal
 */
final class Pause
{
    private float $end = -INF;

    public static function of(float $seconds): self
    {
        $pause = new self();
        $pause->begin($seconds);

        return $pause;
    }

    /** Seconds from some point on. */
    public static function clock(): float
    {
        return hrtime(true) / 1e9;
    }

    public function begin(float $seconds): void
    {
        $this->end = self::clock() + $seconds;
    }

    public function isOver(): bool
    {
        return self::clock() >= $this->end;
    }
}
