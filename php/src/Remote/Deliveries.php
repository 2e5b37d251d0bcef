<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Http\Api;
use Pogod\Http\Clock;

/**
 * The remote deliveries of this process. It does for them what a node does when a handler or a script ends.
 *
 * @internal
 */
final class Deliveries
{
    /** So many that have ended can still answer a repeated call. */
    private const MOST_ENDED = 100;

    /** Seconds for which a process that ends waits for a node. */
    private const PATIENCE_AT_END = 10.0;

    /** How an exit or a fatal error releases a job. */
    public static string $causeAtExit = 'abandoned';

    /** @var array<int, array<string, Delivery>> by process id, so that a forked child ends none of its parent's */
    private static array $open = [];

    /** @var array<string, Delivery> */
    private static array $ended = [];

    /** The one whose handler runs. It may be settled already. */
    private static ?Delivery $running = null;

    public static function add(Delivery $delivery): void
    {
        self::$open[(int) getmypid()]["$delivery->queue $delivery->id"] = $delivery;
        self::$running = $delivery;
    }

    /** About one that it does not know, the node is asked. Null: this process is no remote worker. */
    public static function find(string $queue, string $id): ?Delivery
    {
        foreach ([...self::$open, self::$ended] as $deliveries) {
            if (isset($deliveries["$queue $id"])) {
                return $deliveries["$queue $id"];
            }
        }

        $poller = current(Poller::all());

        return $poller ? new Delivery($poller, ['queue' => $queue, 'id' => $id, 'job' => '', 'timeout' => 0]) : null;
    }

    /** The one whose handler runs, if it came from those nodes. */
    public static function runningAt(Api $api): ?Delivery
    {
        $running = self::$running;
        $isOwn = $running !== null && isset(self::own()["$running->queue $running->id"]);

        return $isOwn && $running->cluster->destination === $api->destination() ? $running : null;
    }

    /** Frees the tied locks of the handler that has run. */
    public static function endHandler(): void
    {
        if (in_array(self::$running, self::own(), true)) {
            self::$running->locks->free();
        }
        self::$running = null;
    }

    /** Before a poll: ends the handlers that have given their verdicts, and repeats the verdicts that are owed. */
    public static function tidyUp(): void
    {
        self::$running = null;
        foreach (self::own() as $key => $delivery) {
            if ($delivery->isUnsettled()) {
                self::$running = $delivery;
                continue;
            }

            $areLocksFree = $delivery->locks->free();
            if ($delivery->isOwed()) {
                $delivery->end('abandoned', 'its handler has ended while no node answered', 0.0);
            }
            if ($delivery->isOwed()) {
                throw new PollFailed("delivery $delivery->id is not settled yet: {$delivery->obstacle()}");
            }
            if ($areLocksFree) {
                self::retire($key, $delivery);
            }
        }
    }

    /**
     * Gives back all that this process holds. A signal handler may call it.
     *
     * @param 'abandoned'|'crashed'|'timed_out'|'error' $cause
     */
    public static function abandon(string $cause = 'abandoned', string $reason = ''): void
    {
        self::$running = null;
        Alarm::suspendDuring(static function () use ($cause, $reason): void {
            $until = Clock::now() + self::PATIENCE_AT_END;
            foreach (self::own() as $delivery) {
                $delivery->end($cause, $reason, $until - Clock::now());
                if ($delivery->isOwed()) {
                    error_log("pogod: no node has taken the outcome of delivery $delivery->id of queue "
                        . "$delivery->queue. Unsettled jobs of this worker run again after their time-outs.");

                    return;
                }
            }

            foreach (Poller::all() as $poller) {
                $poller->decline();
            }
        });
    }

    /** @return array<string, Delivery> */
    private static function own(): array
    {
        return self::$open[(int) getmypid()] ?? [];
    }

    private static function retire(string $key, Delivery $delivery): void
    {
        self::$ended[$key] = $delivery;
        unset(self::$open[(int) getmypid()][$key]);
        if (count(self::$ended) > self::MOST_ENDED) {
            array_shift(self::$ended);
        }
    }
}
