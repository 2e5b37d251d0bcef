<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Raises retain_completed if `trim` of config/horizon.php keeps completed jobs for longer than a node does.
 *
 * retain_failed is never set. Horizon trims only its own copy of a failed job, and Laravel's list keeps the job. In
 * pogod, the same age would delete the only copy.
 *
 * @internal
 */
final class HorizonTrim
{
    private const MINUTES_A_DAY = 24 * 60;

    /** The node's default. */
    private const USUAL_DAYS = 7;

    /** The limit of pogod.toml. */
    private const MOST_DAYS = 365;

    public static function takeOver(Plan $plan): void
    {
        $minutes = config('horizon.trim.completed');
        $days = is_numeric($minutes) ? (int) min(ceil((float) $minutes / self::MINUTES_A_DAY), self::MOST_DAYS) : 0;
        if ($days <= self::USUAL_DAYS) {
            return;
        }

        $line = "retain_completed = \"{$days}d\"";
        if ($plan->isRemote) {
            $plan->todo[] = "For Horizon's trim, give [queue] in the node's pogod.toml at least $line";
        } else {
            $plan->addTo('queue', $line);
        }
        $plan->checks[] = "Completed jobs stay for $days days only within max_completed and max_completed_bytes.";
    }
}
