<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * A lock that is to end with the handler that has taken it.
 *
 * @internal
 */
final class TiedLock
{
    /**
     * @param Deadline|null $expiry    the end of its own time to live, if it has one
     * @param bool          $isOnLease the node frees it when the lease ends; otherwise the worker has to
     */
    public function __construct(
        public readonly string $name,
        public readonly string $owner,
        public ?Deadline $expiry,
        public bool $isOnLease,
    ) {
    }
}
