<?php

declare(strict_types=1);

namespace Pogod\Move;

use Generator;

/**
 * One of the two ways of a move, for one queue.
 *
 * @internal
 */
interface Direction
{
    /** How many jobs wait to be moved, failed ones included. */
    public function count(): int;

    /** Tells the tally how many jobs the workers of the old place hold now. */
    public function noteHeld(): void;

    /** Fills the tally as move() would, and changes nothing. */
    public function rehearse(): void;

    /** Ends what a mover that was killed has left half done in this direction. */
    public function recover(): void;

    /**
     * Moves jobs until none waits that can move.
     *
     * @return Generator<string> yields where it may be left, with a remark or ""; call recover() afterwards
     */
    public function move(): Generator;
}
