<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL\Connection;
use Pogod\Client;
use Pogod\Outbox\Outbox;
use Psr\Log\LoggerInterface;
use Throwable;

/**
 * One of the connections that pogod.outbox names, with its outbox.
 *
 * @internal
 */
final class Store
{
    public readonly DbalDatabase $database;
    public readonly Outbox $outbox;

    public function __construct(
        public readonly string $name,
        private readonly Connection $connection,
        private readonly Commits $commits,
        Client $client,
        LoggerInterface $logger,
    ) {
        $log = static fn (Throwable $e) => $logger->error(
            'The outbox of the connection "{connection}": {error}',
            ['connection' => $name, 'error' => $e->getMessage(), 'exception' => $e],
        );

        $this->database = new DbalDatabase($name, $connection, $commits);
        $this->outbox = new Outbox($this->database, $client, $log);
        $commits->outbox = $this->outbox;
    }

    /** Whether the application has begun a transaction within a step. Without auto-commit, DBAL begins them all. */
    public function hasTransactionOfStep(): bool
    {
        return $this->connection->isAutoCommit()
            && $this->database->inTransaction()
            && $this->commits->hasBegunInStep();
    }

    /** For a process that runs none of the application's work. Without auto-commit, it could never sweep. */
    public function takeOver(): void
    {
        $this->connection->setAutoCommit(true);
    }
}
