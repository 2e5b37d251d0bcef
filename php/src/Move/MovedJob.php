<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * A job on its way between pogod and another queue.
 *
 * @internal
 */
final class MovedJob
{
    /**
     * @param int|string $id      names it in the place that it comes from
     * @param string     $payload as pogod has it, with the attempts that the job has used
     * @param float      $dueAt   in unix seconds; a job that is ready has a time in the past
     */
    public function __construct(
        public readonly int|string $id,
        public readonly string $payload,
        public readonly float $dueAt,
    ) {
    }
}
