<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use DateInterval;
use DateTimeInterface;
use Illuminate\Support\Carbon;
use InvalidArgumentException;
use Pogod\Answers\Limits;
use Pogod\Attempts\Outcome;

/**
 * For how long a job is to be put back, and what waits with it.
 *
 * @internal
 */
final class Postponement
{
    public static function of(DateTimeInterface|DateInterval|int|float $seconds, string $hold): Outcome
    {
        if (!in_array($hold, ['', 'group', 'queue'], true)) {
            throw new InvalidArgumentException("A postponed job can hold its 'group' or its 'queue', not '$hold'.");
        }

        return Outcome::postpone(self::secondsOf($seconds), $hold);
    }

    /** The seconds from now, within what the node takes. A time that has passed gives 0. */
    public static function secondsOf(DateTimeInterface|DateInterval|int|float $time): float
    {
        $now = Carbon::now();
        $time = $time instanceof DateInterval ? $now->copy()->add($time) : $time;
        $seconds = is_object($time) ? (float) $time->format('U.u') - (float) $now->format('U.u') : $time;

        return $seconds > 0 ? min(round($seconds, 3), Limits::MOST_SECONDS) : 0;
    }

    /** The same for the pause of a queue, which would have no end at 0. */
    public static function secondsOfPause(DateTimeInterface|DateInterval|int|float $time): float
    {
        return max(0.001, self::secondsOf($time));
    }
}
