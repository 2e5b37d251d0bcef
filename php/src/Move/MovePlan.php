<?php

declare(strict_types=1);

namespace Pogod\Move;

use Pogod\Node\Gateway;

/**
 * A move between two places of a framework, of which one is pogod.
 *
 * @internal
 */
abstract class MovePlan
{
    /** @param bool $goesIn whether the jobs go to pogod */
    protected function __construct(public readonly Gateway $node, public readonly bool $goesIn)
    {
    }

    /** @return list<Route> each queue that has jobs to move now, or that a mover may have left half done */
    abstract public function routes(): array;

    /** Moves the failed jobs of a queue that goes out, or notes why they stay. A dry run does not hold the lock. */
    abstract public function moveFailed(Route $route, Tally $tally, Lock $lock, bool $isDryRun): void;

    /** What the user may still have to do, or "". */
    abstract public function advice(): string;
}
