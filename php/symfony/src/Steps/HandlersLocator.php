<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Symfony\Reports\HandlerReport;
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
        $list = fn (): iterable => $this->inner->getHandlers($envelope);

        return HandlerReport::follow($envelope, $envelope->last(HandlerSteps::class)?->follow($list) ?? $list());
    }
}
