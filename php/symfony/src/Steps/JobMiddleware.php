<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Steps;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\Delivery;
use Pogod\Symfony\Messenger\Payload;
use Pogod\Symfony\Messenger\Queue;
use Pogod\Symfony\Stamp\SuspendedStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Throwable;

/**
 * Stands around the other middleware. It begins the attempt of a job, and settles one that sleeps or waits, so that
 * the worker's ack does nothing.
 *
 * @internal
 */
final class JobMiddleware implements MiddlewareInterface
{
    public function __construct(private readonly Deliveries $deliveries, private readonly FailedJobs $failedJobs)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        if (!$envelope->last(ConsumedByWorkerStamp::class)) {
            return $stack->next()->handle($envelope, $stack);
        }
        if ($failed = $envelope->last(FailedJobStamp::class)) {
            $this->failedJobs->retry($envelope, $failed);

            return $envelope->with(new SuspendedStamp());
        }

        $delivery = $envelope->last(Delivery::class);
        if (!$delivery || !FailedJobs::isOriginal($envelope, $delivery)) {
            return $stack->next()->handle($envelope, $stack);
        }

        $journal = new DeferringJournal($delivery);
        $attempt = new Attempt(new Steps($journal));
        try {
            $handled = $stack->next()->handle($envelope->with($attempt), $stack);
        } finally {
            $delivery->usesSteps = $attempt->usesSteps();
        }

        if ($suspension = $attempt->suspension()) {
            $this->settle($delivery, static fn (): int => match (true) {
                $suspension->isLost => Queue::FAILED,
                self::hasNewlyHandled($attempt, $envelope) => self::keepHandled($attempt, $delivery),
                default => $journal->suspend(),
            });
        }

        return $handled;
    }

    /** @param callable(): int $end throws if pogod refuses, and the message has then failed as by any exception */
    private function settle(Delivery $delivery, callable $end): void
    {
        $delivery->settled = true; // first, because the alarm of --keepalive may come at any line
        try {
            $this->deliveries->settled($delivery->id, $end());
        } catch (Throwable $e) {
            $delivery->settled = false;

            throw $e;
        }
    }

    private static function hasNewlyHandled(Attempt $attempt, Envelope $received): bool
    {
        return array_diff(self::names($attempt->handled), self::names($received->all(HandledStamp::class))) !== [];
    }

    /**
     * A sleep does not change the payload. So the job first goes back with the names of the handlers that are done.
     * Its next attempt begins at once, skips them, and sleeps.
     */
    private static function keepHandled(Attempt $attempt, Delivery $d): int
    {
        $payload = new Payload($d->payload->encoded, handled: self::names($attempt->handled));
        $code = pogo_queue_release_as($d->queue, $d->id, $payload->text(), 0.0, 'Its handlers without steps are done');
        if ($code === Queue::TOO_LARGE) {
            throw new TransportException('The message cannot sleep or wait: it has outgrown max_payload_bytes.', $code);
        }

        return $code;
    }

    /**
     * @param list<HandledStamp> $stamps
     *
     * @return list<string>
     */
    private static function names(array $stamps): array
    {
        $names = array_map(static fn (HandledStamp $stamp): string => $stamp->getHandlerName(), $stamps);

        return array_values(array_unique($names));
    }
}
