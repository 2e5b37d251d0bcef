<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL\Driver\Connection;
use Pogod\Node\Collector;
use Pogod\Outbox\Outbox;
use Throwable;

/**
 * Tells an outbox of its connection's transactions. DBAL's driver sees only the outermost of them.
 *
 * @internal
 */
final class Commits
{
    /** Null until the outbox is first needed, so that other requests do not build it. */
    public ?Outbox $outbox = null;

    private ?Connection $finishing = null;
    private bool $hasBegunInStep = false;

    public function begun(): void
    {
        $this->hasBegunInStep = Collector::isActive();
    }

    public function hasBegunInStep(): bool
    {
        return $this->hasBegunInStep;
    }

    /** Commits, and pushes the rows. False only in DBAL 3, for a driver that does not throw. */
    public function commit(Connection $connection): bool
    {
        $outer = $this->finishing;
        $this->finishing = $connection;
        $isCommitted = false;
        try {
            $this->prepare($connection);
            $isCommitted = $connection->commit() !== false;
        } finally {
            $isCommitted ? $this->outbox?->committed() : $this->rolledBack();
            $this->finishing = $outer;
        }

        return $isCommitted;
    }

    public function rolledBack(): void
    {
        $this->outbox?->rolledBack();
    }

    /** The driver's connection within commit(). DBAL counts the transaction until that has returned. */
    public function finishing(): ?Connection
    {
        return $this->finishing;
    }

    private function prepare(Connection $connection): void
    {
        try {
            $this->outbox?->committing();
        } catch (Throwable $e) { // DBAL will count the transaction as ended
            try {
                $connection->rollBack();
            } catch (Throwable) {
                // The first error has ended it.
            }

            throw $e;
        }
    }
}
