<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Steps;
use Pogod\Steps\InlineJournal;
use Pogod\Symfony\Stamp\SuspendedStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\HandlerFailedException;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;

/**
 * Stands just before the handlers, and gives them the steps of their message. It turns a suspension into a stamp, so
 * that no other middleware takes it for an error.
 *
 * @internal
 */
final class HandlersMiddleware implements MiddlewareInterface
{
    public function __construct(private readonly Running $running, private readonly bool $isInTransaction)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        $handle = static fn (): Envelope => $stack->next()->handle($envelope, $stack);

        $attempt = $envelope->last(Attempt::class);
        if ($attempt === null) {
            $isQueued = $envelope->last(ConsumedByWorkerStamp::class) !== null;
            $journal = $isQueued ? new RefusingJournal($envelope) : new InlineJournal();

            return $this->running->within(new Steps($journal), $handle);
        }

        $attempt->isInTransaction = $this->isInTransaction;
        if ($this->isInTransaction) { // that one commits at a sleep or a wait, as the handlers seem to have returned
            $attempt->refuseWithin($this->running->watchTransactions());
        }
        try {
            $handled = $this->running->within($attempt, $handle);
        } catch (HandlerFailedException $e) {
            if (!$attempt->usesSteps()) {
                throw $e;
            }

            $handled = $e->getEnvelope();
            if ($failures = $attempt->failuresAmong($e->getWrappedExceptions())) {
                throw new HandlerFailedException(self::unfinished($handled, $attempt), $failures);
            }
        }

        return $attempt->suspension() ? self::suspended(self::unfinished($handled, $attempt)) : $handled;
    }

    private static function unfinished(Envelope $envelope, Attempt $attempt): Envelope
    {
        $attempt->noteHandled($envelope->all(HandledStamp::class));

        return $envelope->withoutAll(HandledStamp::class)->with(...$attempt->handled);
    }

    private static function suspended(Envelope $envelope): Envelope
    {
        // Messenger would release the lock of a received message, as if that were done.
        if ($envelope->last(DeduplicateStamp::class)) {
            $envelope = $envelope->withoutAll(ReceivedStamp::class);
        }

        return $envelope->with(new SuspendedStamp());
    }
}
