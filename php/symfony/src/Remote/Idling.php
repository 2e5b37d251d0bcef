<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Source;
use Pogod\Attempts\WaitingSource;
use Pogod\Remote\Poller;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\Dsn;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\Worker;

/**
 * Lets one run of messenger:consume wait at the node in place of its sleep, with pogo.so or without.
 *
 * @internal
 */
final class Idling implements Source
{
    /** Seconds for which it waits, whatever --sleep says. 0: that counts. */
    private readonly float $blockFor;

    /** When --time-limit is reached. */
    private readonly float $endsAt;

    /** @var array<string, string> since the last wait. A job of a queue that the worker leaves out must not wake it. */
    private array $asked = [];

    private bool $hasBlocked = false;

    /**
     * @param list<Dsn|null>  $transports the worker's; null for one that is not pogod's
     * @param Closure(): bool $isStopping
     */
    public function __construct(
        private readonly Worker $worker,
        private readonly WaitingSource $source,
        private readonly Deliveries $deliveries,
        private readonly array $transports,
        float $timeLimit,
        private readonly Closure $isStopping,
    ) {
        $this->blockFor = self::shortestWait($transports);
        $this->endsAt = Clock::now() + $timeLimit;
        WorkerClock::replaceSleep($worker, $this->sleep(...));
    }

    public function take(string $queue): ?Delivery
    {
        $this->asked[$queue] = $queue;

        return $this->source->take($queue);
    }

    /** With --sleep=0, the worker never asks its clock for a sleep. */
    public function block(WorkerRunningEvent $event): void
    {
        if (!$event->isWorkerIdle() || $event->getWorker() !== $this->worker) {
            return;
        }

        // Messenger flushes its batches between its rounds, so they would wait as long.
        $seconds = $this->deliveries->hasBatch() ? 0.0 : min($this->blockFor, $this->endsAt - Clock::now());
        $this->hasBlocked = $seconds > 0 && $this->await($seconds);
    }

    /** False: the worker is still to sleep. */
    private function sleep(float $seconds): bool
    {
        return $this->hasBlocked || $this->await($seconds);
    }

    private function await(float $seconds): bool
    {
        $queues = array_values(array_unique(array_intersect(array_column($this->transports, 'queue'), $this->asked)));
        $this->asked = [];

        return ($this->isStopping)() || ($queues !== [] && $this->source->await($queues, $seconds));
    }

    /** @param list<Dsn|null> $transports */
    private static function shortestWait(array $transports): float
    {
        $waits = array_filter(array_column($transports, 'blockFor'), is_float(...));

        // A longer wait than --sleep would hold up the messages of another transport.
        return $waits === [] || in_array(null, $transports, true) ? 0.0 : min(Poller::LONGEST_WAIT, ...$waits);
    }
}
