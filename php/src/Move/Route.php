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
    public function __construct(
        public readonly OtherQueue $store,
        public readonly string $other,
        public readonly NodeQueue $pogod,
        public readonly Payloads $payloads,
    ) {
    }
}
