<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Doctrine\DBAL\Driver\Connection;
use Pogod\Outbox\Outbox;
use Pogod\Scopes\Scopes;
use Pogod\Scopes\TransactionScope;
use Pogod\Symfony\Transactions\Savepoint;

/**
 * Tells an outbox of its connection's transactions. DBAL's driver sees only the outermost of them.
 *
 * @internal
 */
final class Commits
{
    /** Null until the outbox is first needed, so that other requests do not build it. */
    public ?Outbox $outbox = null;

    /** Null also without pogod.outbox_fallback. */
    public ?Fallback $fallback = null;

    private ?TransactionScope $scope = null;
    private ?Connection $finishing = null;
    private bool $hasBegunInStep = false;

    /** That of the open transaction. */
    public function scope(): TransactionScope
    {
        return $this->scope ??= new TransactionScope();
    }

    /** Whether pushes wait for the commit in memory. */
    public function holdsPushes(): bool
    {
        return (bool) $this->scope?->isAwaited();
    }

    /** Takes a statement that has run. */
    public function follow(string $sql): void
    {
        $savepoint = $this->scope ? Savepoint::in($sql) : null;
        if ($savepoint?->isRollback) {
            // @mago-expect analysis:possible-method-access-on-null(2) without a scope, there is no savepoint
            $this->scope->rollBackTo($savepoint->name);
        } elseif ($savepoint) {
            $this->scope->addSavepoint($savepoint->name);
        }
    }

    public function begun(): void
    {
        $this->hasBegunInStep = Scopes::step() !== null;
        $this->takeScope()?->drop(); // that of a connection that was closed within its transaction
    }

    public function hasBegunInStep(): bool
    {
        return $this->hasBegunInStep;
    }

    /** Commits, and pushes the rows. False only in DBAL 3, for a driver that does not throw. */
    public function commit(Connection $connection): bool
    {
        $isCommitted = false;
        try {
            // @mago-expect analysis:possible-method-access-on-null only a fallback holds pushes
            if ($this->holdsPushes() && $this->fallback->isDoomed($connection)) {
                $this->rolledBack();
            }
            $isCommitted = $connection->commit() !== false;
        } finally {
            $isCommitted ? $this->committed($connection) : $this->rolledBack();
        }

        return $isCommitted;
    }

    /** False only in DBAL 3, for a driver that does not throw. */
    public function rollBack(Connection $connection): bool
    {
        try {
            return $connection->rollBack() !== false;
        } finally {
            $this->rolledBack();
        }
    }

    /** The driver's connection while its rows are pushed. It has committed, but DBAL still counts the transaction. */
    public function finishing(): ?Connection
    {
        return $this->finishing;
    }

    private function committed(Connection $connection): void
    {
        $outer = $this->finishing;
        $this->finishing = $connection;
        try {
            // Only a fallback holds pushes, and it holds them in the scope.
            // @mago-expect analysis:possible-method-access-on-null,possibly-null-argument
            $this->holdsPushes() ? $this->fallback->commit($this->takeScope()) : $this->takeScope()?->keep();
            $this->outbox?->committed();
        } finally {
            $this->finishing = $outer;
        }
    }

    /** After a commit that has failed, the sweeper finds out whether it has happened. In doubt a lock is released. */
    private function rolledBack(): void
    {
        $this->outbox?->rolledBack();
        $this->takeScope()?->drop();
    }

    private function takeScope(): ?TransactionScope
    {
        $scope = $this->scope;
        $this->scope = null;

        return $scope;
    }
}
