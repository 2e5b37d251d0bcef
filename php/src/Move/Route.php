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
    /** @param string $place the name of the other system's connection or transport */
    public function __construct(
        public readonly string $place,
        public readonly Store $store,
        public readonly string $other,
        public readonly NodeQueue $pogod,
        public readonly Payloads $payloads,
    ) {
    }
}
