<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Closure;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\PogodException;
use Pogod\Node\Answer;
use Pogod\Node\Clock;

/**
 * A lock in pogod whose push waits for a transaction without an outbox. If the job does not come, only this process
 * can tell that from a long transaction. So even a page sits out a restart of the node, to end the lock.
 *
 * @internal
 */
final class TransactionLock
{
    private const PATIENCE = 60.0;

    /** The other locks of that transaction must not each wait as long again. */
    private static float $gaveUpAt = -INF;

    private readonly float $takenAt;

    private function __construct(private readonly PogodLock $lock)
    {
        $this->takenAt = Clock::now();
    }

    /** Gives its whole life to a lock that was taken briefly. So no page waits that has begun during an outage. */
    public static function lengthen(PogodLock $lock, int $seconds): self
    {
        $own = new self($lock);
        $own->insist(static fn (): mixed => $lock->refresh($seconds));

        return $own;
    }

    public function release(): void
    {
        $this->insist($this->lock->release(...));
    }

    public function shortenTo(int $seconds): void
    {
        $this->insist(fn (): mixed => $this->lock->refresh($seconds));
    }

    private function insist(Closure $call): void
    {
        $end = $this->takenAt > self::$gaveUpAt ? Clock::now() + self::PATIENCE : 0.0;
        while (true) {
            try {
                $call();

                return;
            } catch (PogodException $e) {
                if (Clock::now() >= $end || !Answer::behind($e)->isWorthRepeating()) {
                    $this->giveUp($e);
                }
            }
            usleep(250_000);
        }
    }

    private function giveUp(PogodException $cause): never
    {
        self::$gaveUpAt = Clock::now();

        throw new PogodException(
            "The lock {$this->lock->key()} may have no job, and then drops each dispatch of it. "
                . "Free it with `pogod lock release`. {$cause->getMessage()}",
            (int) $cause->getCode(),
            $cause,
        );
    }
}
