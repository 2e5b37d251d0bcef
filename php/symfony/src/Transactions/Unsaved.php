<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Closure;
use Doctrine\DBAL\Connection;
use Doctrine\Persistence\ManagerRegistry;
use Pogod\Outbox\Report;
use Throwable;

/**
 * Finds the rows that a step has not saved, although it has begun no transaction. A later flush or commit may never
 * come, and a step that is kept does not run again.
 *
 * The step has had its effects by then, and a retry would repeat them. So only pogod.steps_strict refuses it.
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
     * @param Closure(string): never $refuse gets what the step has left
     */
    public function check(string $step, callable $work, Closure $refuse): mixed
    {
        foreach ($this->writes as $writes) {
            $writes->forget();
        }

        $changes = [];
        $result = $this->watch($work, $changes);

        $warn = static fn (string $why) => error_log(Report::plain("warning: step \"$step\" is kept, but $why."));
        $tell = $this->isStrict ? $refuse : $warn;
        $uncommitted = $this->uncommitted();
        if ($this->isStrict) {
            $this->rollBack();
        }
        foreach (array_keys($uncommitted) as $name) {
            $tell("has not committed its writes to [$name]. Call commit() inside the step");
        }
        foreach ($changes as $some) {
            $class = $some->unflushed();
            if ($class !== null) {
                $tell("has not flushed its change of $class. Call flush() inside the step, or refresh() to undo it");
            }
        }

        return $result;
    }

    /** Does one try of a step. If that throws, no later flush writes what it has changed. */
    public function undoAtThrow(callable $work): mixed
    {
        $changes = [];
        try {
            return $this->watch($work, $changes);
        } catch (Throwable $e) {
            array_map(static fn (EntityChanges $some) => $some->undo(), $changes);

            throw $e;
        }
    }

    /** Takes back what the step of the last check() has written without a commit. */
    public function rollBack(): void
    {
        foreach ($this->uncommitted() as $connection) {
            $connection->rollBack();
        }
    }

    /** @param list<EntityChanges> $changes gets those of each manager, also if the work throws */
    private function watch(callable $work, array &$changes): mixed
    {
        try {
            foreach ($this->doctrine?->getManagers() ?? [] as $manager) {
                // @mago-expect analysis:less-specific-argument the service "doctrine" has only entity managers
                $changes[] = new EntityChanges($manager);
            }

            return $work();
        } finally {
            array_map(static fn (EntityChanges $some) => $some->stop(), $changes);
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
