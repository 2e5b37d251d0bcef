<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Node\Code;
use Pogod\Node\Extension;
use Pogod\Steps;
use Pogod\Steps\DeferringJournal;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\Delivery;
use Pogod\Symfony\Messenger\Payload;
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

        $journal = new DeferringJournal($delivery->lease(), $delivery->succession($envelope));
        $attempt = new Attempt(new Steps($journal));
        $attempt->refuseWithin($delivery->transactions);
        try {
            $handled = $stack->next()->handle($envelope->with($attempt), $stack);
        } finally {
            $delivery->usesSteps = $attempt->usesSteps();
        }

        if ($suspension = $attempt->suspension()) {
            $this->settle($delivery, static fn (): int => match (true) {
                $suspension->isLost => self::letGo($delivery),
                self::hasNewlyHandled($attempt, $envelope) => self::keepHandled($attempt, $delivery),
                default => self::suspend($journal, $delivery),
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

    private static function suspend(DeferringJournal $journal, Delivery $delivery): int
    {
        $end = $journal->suspend();
        if ($end === null) { // the signal has come meanwhile, but the handler is left already
            return $delivery->lease()->postpone(0.0) ?? Code::UNAVAILABLE;
        }

        return $end->isLost ? self::letGo($delivery) : Code::ACCEPTED;
    }

    /** The attempt has lost its job. One that was cancelled stays reserved until its remote worker releases it. */
    private static function letGo(Delivery $delivery): int
    {
        if (!Extension::isLoaded()) {
            $delivery->lease()->release(0);
        }

        return Code::FAILED;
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
        $code = $d->lease()->releaseAs($payload->text(), 0.0, 'Its handlers without steps are done');
        if ($code === Code::TOO_LARGE) {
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
