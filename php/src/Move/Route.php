<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * A queue of the other system, and the queue of pogod that takes its place.
 *
 * @internal
 */
final class Route
{
    /** Why none of its jobs can move. */
    public readonly ?string $obstacle;

    public function __construct(
        public readonly OtherQueue $store,
        public readonly string $other,
        public readonly NodeQueue $pogod,
        public readonly Payloads $payloads,
    ) {
        $this->obstacle = $store->obstacle($other);
    }
}
