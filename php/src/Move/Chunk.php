<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * Jobs that are parked together, out of reach of the other queue's workers.
 *
 * @internal
 */
final class Chunk
{
    /** So many jobs fit one push, whatever their tags are. */
    public const MOST_JOBS = 250;

    /** Of its payloads. A job that is larger is a chunk by itself. */
    public const MOST_BYTES = 2 << 20;

    /** @param list<MovedJob> $jobs in the order in which workers would take them */
    public function __construct(public readonly Token $token, public readonly array $jobs)
    {
    }
}
