<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL\Connection;
use LogicException;
use Pogod\Client;
use Pogod\Outbox\Outbox;
use Pogod\Outbox\Warnings;
use Pogod\Scopes\TransactionScope;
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

    private readonly ?Fallback $fallback;

    public function __construct(
        public readonly string $name,
        public readonly Connection $connection,
        private readonly Commits $commits,
        Client $client,
        private readonly LoggerInterface $logger,
        private readonly bool $isStrict,
        bool $hasFallback,
    ) {
        $log = static fn (Throwable $e) => $logger->error(
            'The outbox of the connection "{connection}": {error}',
            ['connection' => $name, 'error' => $e->getMessage(), 'exception' => $e],
        );

        $this->database = new DbalDatabase($name, $connection, $commits);
        $this->outbox = new Outbox($this->database, $client, $log);
        $this->fallback = $hasFallback ? new Fallback($this->database, $commits, $client, $log) : null;
        $commits->outbox = $this->outbox;
        $commits->fallback = $this->fallback;
    }

    /** What takes the place of the outbox now, if anything does. */
    public function fallback(): ?Fallback
    {
        return $this->fallback?->isNeeded() ? $this->fallback : null;
    }

    /** Whether the application has begun a transaction within a step. Without auto-commit, DBAL begins them all. */
    public function hasTransactionOfStep(): bool
    {
        return $this->connection->isAutoCommit()
            && $this->database->inTransaction()
            && $this->commits->hasBegunInStep();
    }

    /**
     * @param string $why see Warnings
     *
     * @throws LogicException if the outbox is strict
     */
    public function tellOfUnprotected(string $class, string $why): void
    {
        if ($this->isStrict) {
            throw Warnings::refusal($class, $why);
        }

        $this->outbox->warnings->add($class, $why, $this->logger->warning(...));
    }

    /** Null if none is open. */
    public function transaction(): ?TransactionScope
    {
        return $this->database->inTransaction() ? $this->commits->scope() : null;
    }

    /** For a process that runs none of the application's work. Without auto-commit, it could never sweep. */
    public function takeOver(): void
    {
        $this->connection->setAutoCommit(true);
    }
}
