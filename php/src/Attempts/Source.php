<?php

declare(strict_types=1);

namespace Pogod\Attempts;

/**
 * Where a worker gets its jobs: hosted by a node, reserving through pogo.so, or polling over HTTP.
 *
 * @internal
 */
interface Source
{
    /** Begins an attempt of a job that may run now. */
    public function take(string $queue): ?Delivery;
}
