<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * What the node takes at most.
 *
 * @internal
 */
final class Limits
{
    /** Of any time, such as a delay or a lock's. */
    public const MOST_SECONDS = 10 * 365 * 86400;

    /** The highest max_payload_bytes. */
    public const MOST_PAYLOAD_BYTES = 15 << 20;

    /** Brings a time into the node's range. */
    public static function seconds(mixed $seconds): float
    {
        return max(0.0, min((float) $seconds, self::MOST_SECONDS));
    }
}
