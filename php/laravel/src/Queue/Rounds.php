<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Attempts\Delivery;
use Pogod\Attempts\Source;
use Pogod\Laravel\Remote\WorkCommands;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Remote\Poller;
use Throwable;

/**
 * The source of a queue connection. It notes which queues a worker has found empty, so that it can wait for those.
 *
 * @internal
 */
abstract class Rounds implements Source
{
    /** A worker sweeps the outbox between its waits, so these must be shorter. */
    private const LONGEST_WITH_OUTBOX = 3.0;

    /** The seconds for a job without $timeout. Null outside a round: its queue says. */
    protected ?float $timeout = null;

    private readonly ?float $blockFor;

    /** @var list<string> the queues that have had no job in this round */
    private array $empty = [];

    /** @param float|null $blockFor the connection's block_for. As with Redis, 0 is as long as possible. */
    public function __construct(?float $blockFor)
    {
        $this->blockFor = $blockFor === null ? null : min($blockFor > 0 ? $blockFor : INF, Poller::LONGEST_WAIT);
    }

    /**
     * Lets a worker ask for its queues in turn. None of these calls waits: the worker calls await() for that.
     *
     * @param float $timeout the seconds for a job without $timeout
     */
    public function beginRound(float $timeout): void
    {
        $this->empty = [];
        $this->timeout = $timeout;
    }

    /** @return list<string> the queues that it has found empty; none if no round was open */
    public function endRound(): array
    {
        $empty = $this->timeout === null ? [] : $this->empty;
        $this->empty = [];
        $this->timeout = null;

        return $empty;
    }

    /** The --timeout of the worker that asks. Outside a round, the stack must tell. */
    public function timeoutOfWorker(): ?float
    {
        return $this->timeout ?? WorkCommands::timeoutOfWorker();
    }

    public function take(string $queue): ?Delivery
    {
        try {
            // Another worker than ours shows only in this way that its round was empty.
            if ($this->timeout === null && in_array($queue, $this->empty, true)) {
                $this->await($this->empty, 0.0);
                $this->empty = [];
            }
            $delivery = $this->ask($queue);
        } catch (Throwable $e) {
            $this->empty = [];

            throw $e;
        }

        if ($delivery === null) {
            $this->empty[] = $queue;
        } elseif ($this->timeout === null) {
            $this->empty = [];
        }

        return $delivery;
    }

    /**
     * Waits for a job in place of a worker's sleep. False: the worker is still to sleep.
     *
     * @param non-empty-list<string> $queues
     */
    public function await(array $queues, float $sleep): bool
    {
        $seconds = min($this->blockFor ?? $sleep, OutboxSettings::areConfigured() ? self::LONGEST_WITH_OUTBOX : INF);

        return $seconds > 0 && $this->waitFor(array_values(array_unique($queues)), $seconds);
    }

    /** Null must mean that no job may run: queue:work then sleeps, stops or turns to a less urgent queue. */
    abstract protected function ask(string $queue): ?Delivery;

    /** @param non-empty-list<string> $queues see WaitingSource::await() */
    abstract protected function waitFor(array $queues, float $seconds): bool;
}
