<?php

declare(strict_types=1);

namespace Pogod\Move;

use Generator;

/**
 * Stands in for the direction of a route that has an obstacle. It changes nothing, and notes that all jobs stay.
 *
 * @internal
 */
final class Blocked implements Direction
{
    public function __construct(
        private readonly Direction $direction,
        private readonly Tally $tally,
        private readonly string $obstacle,
    ) {
    }

    public function count(): int
    {
        return $this->direction->count();
    }

    public function noteHeld(): void
    {
        $this->direction->noteHeld();
    }

    public function rehearse(): void
    {
        $count = $this->count();
        if ($count > 0) {
            $this->tally->stays($this->obstacle, count: $count);
        }
    }

    public function recover(): void
    {
    }

    public function move(): Generator
    {
        $this->rehearse();

        yield '';
    }
}
