<?php

declare(strict_types=1);

namespace Pogod\Outbox;

/**
 * What waits in the table.
 *
 * @internal
 */
final class Summary
{
    /**
     * @param int    $refused how many of the rows were refused at their last push
     * @param float  $oldest  the age of the oldest row, in seconds
     * @param string $refusal why one of them was refused, or ""
     */
    public function __construct(
        public readonly int $waiting,
        public readonly int $refused,
        public readonly float $oldest,
        public readonly string $refusal,
    ) {
    }
}
