<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Answers\Code;
use Pogod\Attempts\Outcome;
use Pogod\Steps;
use Pogod\Steps\DeferringJournal;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\JobStamp;
use Pogod\Symfony\Messenger\Payload;
use Pogod\Symfony\Transactions\UnsavedNote;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp;
use Symfony\Component\Messenger\Stamp\HandledStamp;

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
        if ($resumed = $this->failedJobs->resume($envelope)) {
            return $resumed;
        }

        $stamp = $envelope->last(JobStamp::class);
        if (!$stamp || !FailedJobs::isOriginal($envelope, $stamp)) {
            return $stack->next()->handle($envelope, $stack);
        }

        $journal = new DeferringJournal($stamp->attempt, $stamp->succession($envelope));
        $note = new UnsavedNote($this->deliveries->client->node(), $stamp->job, $stamp->attempts);
        $steps = new HandlerSteps((new Steps($journal))->refuseWithin($stamp->transactions), $note);
        try {
            $handled = $stack->next()->handle($envelope->with($steps), $stack);
        } finally {
            if ($steps->usesSteps()) {
                $this->failedJobs->noteSteps($stamp->attempt);
            }
        }
        if (!$steps->haveHandlersEnded && !$steps->suspension() && $journal->isResumed()) {
            throw new UnrecoverableMessageHandlingException('The message is half done: middleware has skipped its '
                . 'last steps. To end it on purpose, return from its handler.');
        }

        // If pogod refuses, the message has failed as by any exception.
        if ($left = $steps->suspension()) {
            $this->deliveries->settled($stamp->job, match (true) {
                !$left->isLost && self::hasNewlyHandled($steps, $envelope) => self::keepHandled($steps, $stamp),
                default => $journal->endAttempt($left)->isLost ? Code::FAILED : Code::ACCEPTED,
            });
        }

        return $handled;
    }

    private static function hasNewlyHandled(HandlerSteps $steps, Envelope $received): bool
    {
        return array_diff(self::names($steps->handled), self::names($received->all(HandledStamp::class))) !== [];
    }

    /**
     * A sleep does not change the payload. So the job first goes back with the names of the handlers that are done.
     * Its next attempt begins at once, skips them, and sleeps.
     */
    private static function keepHandled(HandlerSteps $steps, JobStamp $stamp): int
    {
        $result = $stamp->results->toCarry($steps->handled);
        $payload = new Payload($stamp->payload->encoded, handled: self::names($steps->handled), result: $result);
        $outcome = Outcome::releaseAs($payload->text(), 0.0, 'Its handlers without steps are done');
        $code = $stamp->attempt->end($outcome)->code;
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
