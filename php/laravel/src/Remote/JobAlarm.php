<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Closure;
use Pogod\Remote\Alarm;

/**
 * The alarm that queue:work has set for its job.
 *
 * @internal
 */
final class JobAlarm
{
    /**
     * Leaves the job at least so many seconds, if its lease can be made as long.
     *
     * @param Closure(int): bool $touch asks the node for those seconds
     */
    public static function extend(int $seconds, Closure $touch): bool
    {
        if (!$touch($seconds)) {
            return false;
        }

        $left = Alarm::isAvailable() ? pcntl_alarm(0) : 0;
        if ($left > 0) {
            pcntl_alarm(max($left, $seconds));
        }

        // Reading the alarm rounds it, so it could otherwise drift past the end of the lease.
        return $left <= $seconds || $touch($left);
    }
}
