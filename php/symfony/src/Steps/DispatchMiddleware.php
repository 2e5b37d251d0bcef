<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Symfony\Children\ChildStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp;

/**
 * Sees to it that a message which a step dispatches is not lost, wherever the attempt ends.
 *
 * @internal
 */
final class DispatchMiddleware implements MiddlewareInterface
{
    public function __construct(private readonly Running $running)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        $isOfStep = $this->running->isInStep() || $envelope->last(ChildStamp::class);

        return $stack->next()->handle($isOfStep ? self::fitForStep($envelope) : $envelope, $stack);
    }

    private static function fitForStep(Envelope $envelope): Envelope
    {
        if ($envelope->last(DeduplicateStamp::class)) {
            throw new UnrecoverableMessageHandlingException(
                'A step cannot dispatch ' . get_debug_type($envelope->getMessage()) . ' with a DeduplicateStamp: if '
                . 'the step is cut off, its lock would drop the message at the next attempt. Use a UniqueKeyStamp.',
            );
        }

        // After the bus, the step is kept already, and no later attempt would dispatch the message.
        return $envelope->withoutAll(DispatchAfterCurrentBusStamp::class);
    }
}
