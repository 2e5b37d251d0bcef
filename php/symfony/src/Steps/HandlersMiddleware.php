<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Steps;
use Pogod\Steps\StepException;
use Pogod\Symfony\Children\ChildStamp;
use Pogod\Symfony\Stamp\SuspendedStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\HandlerFailedException;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\ChainStamp;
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
        if ($envelope->last(ChildStamp::class)?->isQueued) {
            $class = get_debug_type($envelope->getMessage());

            throw new StepException("$class cannot be a child: its bus would handle it at once, despite the routing");
        }

        $handle = static fn (): Envelope => $stack->next()->handle($envelope, $stack);

        $steps = $envelope->last(HandlerSteps::class);
        if ($steps === null) {
            $isQueued = $envelope->last(ConsumedByWorkerStamp::class) !== null;
            $journal = $isQueued ? new RefusingJournal($envelope) : $this->running->inlineJournal($envelope);

            return $this->running->within(new Steps($journal), $handle);
        }

        $steps->isInTransaction = $this->isInTransaction;
        if ($this->isInTransaction) { // that one commits at a sleep or a wait, as the handlers seem to have returned
            $steps->refuseWithin($this->running->watchTransactions());
        }
        try {
            $handled = $this->running->within($steps, $handle);
        } catch (HandlerFailedException $e) {
            if (!$steps->usesSteps()) {
                throw $e;
            }

            $handled = $e->getEnvelope();
            if ($failures = $steps->failuresAmong($e->getWrappedExceptions())) {
                throw new HandlerFailedException(self::unfinished($handled, $steps), $failures);
            }
        }

        $steps->haveHandlersEnded = true;

        return $steps->suspension() ? self::suspended(self::unfinished($handled, $steps)) : $handled;
    }

    private static function unfinished(Envelope $envelope, HandlerSteps $steps): Envelope
    {
        $steps->noteHandled($envelope->all(HandledStamp::class));

        return $envelope->withoutAll(HandledStamp::class)->with(...$steps->handled);
    }

    private static function suspended(Envelope $envelope): Envelope
    {
        // Messenger would release the lock of a received message, as if that were done.
        if ($envelope->last(DeduplicateStamp::class)) {
            $envelope = $envelope->withoutAll(ReceivedStamp::class);
        }

        // The middleware "chain" would dispatch the next message.
        return $envelope->withoutAll(ChainStamp::class)->with(new SuspendedStamp());
    }
}
