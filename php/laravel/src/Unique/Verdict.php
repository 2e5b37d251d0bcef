<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

/**
 * What becomes of a job that another dispatch makes needless, if that dispatch's job is ever stored.
 *
 * @internal
 */
enum Verdict
{
    /** Seconds for which a job waits for the other dispatch. After that, its process counts as dead. */
    public const LONGEST_WAIT = 30;

    /** Seconds after which a job that waits asks again. */
    public const ASKS_AGAIN_AFTER = 1;

    /** The other job is stored. */
    case Drop;

    /** The other job may yet come. */
    case Wait;

    /** The other job will not come. */
    case Run;

    /** @param mixed $since the unix time of the other dispatch */
    public static function isAbandoned(mixed $since): bool
    {
        return now()->getTimestamp() - (int) $since > self::LONGEST_WAIT;
    }
}
