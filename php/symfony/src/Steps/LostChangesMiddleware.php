<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;

/**
 * Fails a message that has lost a change of a step. It stands outside the application's middleware, which may flush,
 * and inside dispatch_after_current_bus, whose messages must not tell of that change.
 *
 * @internal
 */
final class LostChangesMiddleware implements MiddlewareInterface
{
    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        try {
            return $stack->next()->handle($envelope, $stack);
        } finally {
            $envelope->last(HandlerSteps::class)?->refuseLostChanges();
        }
    }
}
