<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Pogod\Transactions\Connections;
use Pogod\Transactions\Watch;
use Psr\Log\LoggerInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\HttpKernel\Event\RequestEvent;
use Symfony\Component\HttpKernel\KernelEvents;

/**
 * In worker mode, a transaction that a request leaves open would swallow the messages of all later requests.
 *
 * It is rolled back when the next request begins. Where none follows, a shutdown function may yet commit it.
 *
 * @internal
 */
final class RequestEnd implements EventSubscriberInterface
{
    private ?Watch $transactions = null;

    /** The last request has ended with none open. So one that is open now is not its own, but such as a test's. */
    private bool $hasEndedWell = false;

    /** @param array<string> $covered the connections that have an outbox */
    public function __construct(
        private readonly array $covered,
        private readonly Connections $connections,
        private readonly LoggerInterface $logger,
    ) {
    }

    public static function getSubscribedEvents(): array
    {
        return [KernelEvents::REQUEST => ['begin', 8192], KernelEvents::TERMINATE => ['end', -8192]];
    }

    public function begin(RequestEvent $event): void
    {
        if (!$event->isMainRequest()) {
            return;
        }

        $isLeftOpen = !$this->hasEndedWell && $this->hasOpen();
        // @mago-expect analysis:possible-method-access-on-null hasOpen() is false without a watch
        foreach ($isLeftOpen ? $this->transactions->rollBack() : [] as $name) {
            $this->logger->error('A request has left a transaction open on "{name}": rolled back.', ['name' => $name]);
        }
        $this->hasEndedWell = false;
        $this->transactions = new Watch($this->connections);
    }

    public function end(): void
    {
        $this->hasEndedWell = !$this->hasOpen();
    }

    private function hasOpen(): bool
    {
        return array_intersect($this->transactions?->open() ?? [], $this->covered) !== [];
    }
}
