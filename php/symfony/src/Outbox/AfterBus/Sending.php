<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\AfterBus;

use Doctrine\Persistence\ManagerRegistry;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;

/**
 * Stands just within doctrine_transaction, where the messages of Holding are sent.
 *
 * @internal
 */
final class Sending implements MiddlewareInterface
{
    public function __construct(
        private readonly Holding $holding,
        private readonly ManagerRegistry $doctrine,
        private readonly ?string $manager,
    ) {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        $handle = static fn (): Envelope => $stack->next()->handle($envelope, $stack);

        // @mago-expect analysis:less-specific-argument the service "doctrine" has only entity managers
        return $this->holding->aroundHandlers($this->doctrine->getManager($this->manager), $handle);
    }
}
