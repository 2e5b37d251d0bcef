<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Attempts\Delivery;
use Pogod\Attempts\WaitingSource;
use Pogod\Settings\Parse;

/**
 * The source of a script that has pogo.so, and asks for its jobs itself.
 *
 * @internal
 */
final class ReservingSource implements WaitingSource
{
    /**
     * POGOD_WORK_AHEAD: `true`, `false` or `auto`. It is `work_ahead` for a worker that you start yourself, with
     * `pogod php` or the extension. If it is not set, each job waits for the disk.
     */
    public const WORK_AHEAD = 'POGOD_WORK_AHEAD';

    private const LONGEST_WAIT = 86400.0;

    /** The last take() has not asked the node, because its queue was empty a moment ago. */
    public bool $hasPassedOver = false;

    private readonly bool $worksAhead;
    private readonly bool $inCluster;

    /** @param mixed $workAhead the value of WORK_AHEAD, for a worker's loop */
    public function __construct(mixed $workAhead = null)
    {
        $this->inCluster = Parse::isOn($workAhead);
        $this->worksAhead = ($this->inCluster || Parse::oneOf($workAhead, ['auto']) !== null)
            && function_exists('pogo_queue_reserve_ahead'); // the previous release's pogo.so lacks it
    }

    /** The node logs that a script holds too many jobs. The warning about it would be an exception in a framework. */
    public function take(string $queue): ?Delivery
    {
        $json = $this->worksAhead
            ? @pogo_queue_reserve_ahead([$queue], $this->inCluster)
            : @pogo_queue_reserve([$queue]);
        $this->hasPassedOver = $json === 'false';

        return PHP_SAPI === 'cli' ? OutlivingLease::deliver($json) : NativeLease::deliver($json);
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
