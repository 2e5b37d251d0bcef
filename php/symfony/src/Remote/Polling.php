<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Closure;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\WaitingSource;
use Pogod\Outbox\Pause;
use Pogod\Remote\Poller;
use Pogod\Remote\PollFailed;
use Pogod\Symfony\Messenger\Dsn;
use Psr\Log\LoggerInterface;

/**
 * The polls of one run of messenger:consume. It outlasts an outage.
 *
 * @internal
 */
final class Polling implements WaitingSource
{
    private const SECONDS_BETWEEN_ERRORS = 60;

    private readonly Pause $untilNextError;

    /** @param list<Dsn|null> $transports the worker's, in its order; null for one that is not pogod's */
    public function __construct(
        private readonly Poller $poller,
        private readonly array $transports,
        private readonly Timeouts $timeouts,
        private readonly LoggerInterface $logger,
    ) {
        $this->untilNextError = new Pause();
    }

    public function take(string $queue): ?Delivery
    {
        return $this->outlast(fn () => $this->timeouts->suspendFor(fn (): ?Delivery => $this->poller->take($queue)));
    }

    /** An idle worker has no alarm. */
    public function await(array $queues, float $seconds): bool
    {
        return $this->outlast(fn (): bool => $this->poller->await($queues, $seconds)) ?? false;
    }

    /** @param array<string, mixed> $delivery see Loop */
    public function hasSpareTry(array $delivery): bool
    {
        $unfinished = ($delivery['unfinished']['attempts'] ?? 0) + 1;
        foreach ($this->transports as $dsn) {
            if ($dsn !== null && $dsn->queue === $delivery['queue'] && $unfinished >= $dsn->maxUnfinished) {
                return false;
            }
        }

        return true;
    }

    /**
     * Returns the result of the poll, or null if no node has answered.
     *
     * @throws PollFailed if waiting will not help, as with a wrong token
     */
    private function outlast(Closure $poll): mixed
    {
        try {
            return $poll();
        } catch (PollFailed $e) {
            if ($e->isPermanent) {
                throw $e;
            }
            $this->backOff($e);

            return null;
        }
    }

    private function backOff(PollFailed $failure): void
    {
        if ($this->untilNextError->isOver()) {
            $this->untilNextError->begin(self::SECONDS_BETWEEN_ERRORS);
            $this->logger->error('The worker keeps trying: {error}', ['error' => $failure->getMessage()]);
        }

        usleep(250_000); // with --sleep=0, nothing else slows the loop down
    }
}
