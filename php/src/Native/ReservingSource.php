<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Attempts\Delivery;
use Pogod\Attempts\WaitingSource;

/**
 * The source of a script that has pogo.so, and asks for its jobs itself.
 *
 * @internal
 */
final class ReservingSource implements WaitingSource
{
    private const LONGEST_WAIT = 86400.0;

    /** The node logs that a script holds too many jobs. The warning about it would be an exception in a framework. */
    public function take(string $queue): ?Delivery
    {
        return NativeLease::deliver(@pogo_queue_reserve([$queue]));
    }

    public function await(array $queues, float $seconds): bool
    {
        if (!function_exists('pogo_queue_watch')) { // the previous release's pogo.so
            return false;
        }

        $longest = count($queues) > self::MOST_QUEUES ? self::WAIT_FOR_SOME : self::LONGEST_WAIT;
        pogo_queue_watch(array_slice($queues, 0, self::MOST_QUEUES), min($seconds, $longest));

        return true;
    }
}
