<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Handler\HandlersLocatorInterface;

/**
 * Tells an attempt which handler runs. Messenger has no event for that.
 *
 * @internal
 */
final class HandlersLocator implements HandlersLocatorInterface
{
    public function __construct(private readonly HandlersLocatorInterface $inner)
    {
    }

    public function getHandlers(Envelope $envelope): iterable
    {
        return $envelope->last(HandlerSteps::class)?->follow(fn (): iterable => $this->inner->getHandlers($envelope))
            ?? $this->inner->getHandlers($envelope);
    }
}
