<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Pogod\Transactions\Connections;
use Psr\Log\LoggerInterface;

/**
 * In worker mode, a transaction that a request leaves open would swallow the messages of all later requests.
 *
 * @internal
 */
final class RequestEnd
{
    /** @param list<string> $covered the connections that have an outbox */
    public function __construct(
        private readonly bool $isWorkerMode,
        private readonly array $covered,
        private readonly Connections $connections,
        private readonly LoggerInterface $logger,
    ) {
    }

    public function __invoke(): void
    {
        $open = $this->isWorkerMode ? array_keys($this->connections->depths()) : [];
        foreach (array_intersect($this->covered, $open) as $name) {
            $this->connections->rollBack($name, 0);
            $this->logger->error('A request has left a transaction open on "{name}": rolled back.', ['name' => $name]);
        }
    }
}
