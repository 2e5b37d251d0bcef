<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateInterval;
use DateTimeInterface;
use Illuminate\Support\Carbon;
use InvalidArgumentException;
use Pogod\Node\Lease;
use Pogod\Node\Limits;

/**
 * For how long a job is to be put back, and what waits with it.
 *
 * @internal
 */
final class Postponement
{
    private readonly float $seconds;

    public function __construct(DateTimeInterface|DateInterval|int|float $seconds, private readonly string $hold)
    {
        if (!in_array($hold, ['', 'group', 'queue'], true)) {
            throw new InvalidArgumentException("A postponed job can hold its 'group' or its 'queue', not '$hold'.");
        }

        $this->seconds = self::secondsOf($seconds);
    }

    /** The seconds from now, within what the node takes. A time that has passed gives 0. */
    public static function secondsOf(DateTimeInterface|DateInterval|int|float $time): float
    {
        $now = Carbon::now();
        $time = $time instanceof DateInterval ? $now->copy()->add($time) : $time;
        $seconds = is_object($time) ? (float) $time->format('U.u') - (float) $now->format('U.u') : $time;

        return $seconds > 0 ? min(round($seconds, 3), Limits::MOST_SECONDS) : 0;
    }

    public function wholeSeconds(): int
    {
        return (int) ceil($this->seconds);
    }

    /** The code of pogo_queue_postpone. Null if pogod cannot postpone: the delivery is then still to be settled. */
    public function send(string $queue, string $lease): ?int
    {
        return (new Lease($queue, $lease))->postpone($this->seconds, $this->hold);
    }
}
