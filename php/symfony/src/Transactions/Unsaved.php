<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Closure;
use Doctrine\DBAL\Connection;
use Doctrine\ORM\EntityManagerInterface;
use Doctrine\Persistence\ManagerRegistry;
use Pogod\Outbox\Report;
use Throwable;

/**
 * Finds the rows that a step has not saved, although it has begun no transaction. A later flush or commit may never
 * come, and a step that is kept does not run again.
 *
 * The step has had its effects by then, and a retry would repeat them. So only pogod.steps_strict refuses it. Otherwise
 * its handler may still save them.
 *
 * @internal
 */
final class Unsaved
{
    /**
     * @param iterable<string, Connection> $connections those that the container has made so far
     * @param array<string, Writes>        $writes      of each connection
     */
    public function __construct(
        private readonly iterable $connections,
        private readonly array $writes,
        private readonly ?ManagerRegistry $doctrine,
        private readonly bool $isStrict = false,
    ) {
    }

    /**
     * Does the work of a step, and returns its result.
     *
     * @param Closure(string): never $refuse gets what a strict step has left
     */
    public function check(string $step, callable $work, Closure $refuse, PendingChanges $pending): mixed
    {
        foreach ($this->writes as $writes) {
            $writes->beginStep();
        }

        $changes = [];
        try {
            foreach ($this->doctrine?->getManagers() ?? [] as $manager) {
                // @mago-expect analysis:less-specific-argument the service "doctrine" has only entity managers
                $changes[] = new EntityChanges($manager);
            }
            $result = $work();
        } finally {
            array_map(static fn (EntityChanges $some) => $some->stop(), $changes);
        }

        $uncommitted = $this->uncommitted();
        if ($this->isStrict) {
            array_map(static fn (Connection $connection) => $connection->rollBack(), $uncommitted);
        }
        foreach (array_keys($uncommitted) as $name) {
            $why = "has not committed its writes to [$name]. Call commit() inside the step";
            $this->isStrict ? $refuse($why) : $pending->awaitCommit($step, $why, $this->writes[$name]);
        }
        foreach ($changes as $some) {
            $class = $some->unflushed();
            if ($class !== null) {
                $why = "has not flushed its change of $class. Call flush() inside the step, or refresh() to undo it";
                $this->isStrict
                    ? $refuse($why)
                    : $pending->awaitFlush($step, $why, $some->manager, $this->writesOf($some->manager));
            }
        }

        return $result;
    }

    /** Does one try of a step. If that throws, no later flush writes what it has changed. */
    public function undoAtThrow(callable $work): mixed
    {
        $undos = [];
        try {
            foreach ($this->doctrine?->getManagers() ?? [] as $manager) {
                // @mago-expect analysis:less-specific-argument the service "doctrine" has only entity managers
                $undos[] = $this->watch($manager);
            }

            return $work();
        } catch (Throwable $e) {
            array_map(self::undo(...), $undos);

            throw $e;
        } finally {
            array_map(static fn (EntityUndo $undo) => $undo->stop(), $undos);
        }
    }

    /** Takes back what the step of the last check() has not committed, unless earlier writes would go with it. */
    public function rollBack(): void
    {
        foreach ($this->uncommitted() as $name => $connection) {
            if (!$this->writes[$name]->havePrecededStep()) {
                $connection->rollBack();
            } else {
                error_log(Report::plain("warning: a failed try keeps its writes to [$name], because a rollback would "
                    . 'lose earlier changes. Flush and commit those before the step.'));
            }
        }
    }

    /** Null if a flush needs no commit. */
    private function writesOf(EntityManagerInterface $manager): ?Writes
    {
        foreach ($this->connections as $name => $connection) {
            if ($connection === $manager->getConnection() && !$connection->isAutoCommit()) {
                return $this->writes[$name];
            }
        }

        return null;
    }

    /** If the try flushes changes from before it, a rollback would lose them. */
    private function watch(EntityManagerInterface $manager): EntityUndo
    {
        $writes = $this->writesOf($manager);

        return $writes !== null && Managed::mayHaveChanges($manager)
            ? new EntityUndo($manager, $writes->precedeStep(...))
            : new EntityUndo($manager);
    }

    /** The handler must still get the exception of its try. */
    private static function undo(EntityUndo $undo): void
    {
        try {
            $undo->undo();
        } catch (Throwable $e) {
            error_log(Report::plain("warning: the changes of a failed try are not all undone: {$e->getMessage()}"));
        }
    }

    /** @return array<string, Connection> by their names; Watch finds nested transactions */
    private function uncommitted(): array
    {
        $found = [];
        foreach ($this->connections as $name => $connection) {
            $needsCommit = !$connection->isAutoCommit() && $connection->getTransactionNestingLevel() === 1;
            if ($needsCommit && $this->writes[$name]->arePending() && self::isOpen($connection)) {
                $found[$name] = $connection;
            }
        }

        return $found;
    }

    /** MySQL commits by itself at some statements, such as TRUNCATE. */
    private static function isOpen(Connection $connection): bool
    {
        return DbalConnections::pdoOf($connection)?->inTransaction() ?? true;
    }
}
