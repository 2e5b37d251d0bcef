<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Handler\BatchHandlerTrait;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\FlushBatchHandlersStamp;

/**
 * Forces the flush that Deliveries asks for with an empty round. From Symfony 8.1 on, a batch would go on waiting.
 *
 * @internal
 */
final class FlushMiddleware implements MiddlewareInterface
{
    public function __construct(private readonly Deliveries $deliveries)
    {
    }

    public static function isNeeded(): bool
    {
        return method_exists(BatchHandlerTrait::class, 'getIdleTimeout');
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        if ($this->deliveries->isFlushing() && $envelope->last(FlushBatchHandlersStamp::class)) {
            $envelope = $envelope->with(new FlushBatchHandlersStamp(force: true));
        }

        return $stack->next()->handle($envelope, $stack);
    }
}
