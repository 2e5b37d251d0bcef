<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Closure;
use Illuminate\Database\DatabaseTransactionRecord;
use Illuminate\Support\Facades\Log;
use LogicException;
use PDOException;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\Dispatch;
use Pogod\Laravel\Queue\DispatchLock;
use Pogod\Laravel\WithoutExtension;
use Pogod\Outbox\Node;
use Pogod\Outbox\Outbox;
use Pogod\Outbox\Warnings;
use Pogod\Pushes\Push;
use RuntimeException;
use WeakMap;

/**
 * A database connection that has an outbox. It follows its transactions, and the locks of their jobs.
 *
 * @internal
 */
final class Covered
{
    public readonly Outbox $outbox;

    /** Stands first among the nested transactions that Laravel has seen commit. So its callback runs before theirs. */
    private readonly DatabaseTransactionRecord $hook;

    /** @var array<int, list<DispatchLock>> by the level of the transaction whose rollback would take their rows */
    private array $locks = [];

    /** @var WeakMap<object, Closure(): void> what drops the jobs that wait for the commit in memory */
    private WeakMap $drops;

    public function __construct(public readonly LaravelDatabase $database)
    {
        $this->outbox = new Outbox($database, WithoutExtension::newClient(), report(...));
        $this->hook = new DatabaseTransactionRecord($database->connectionName, 1);
        $this->hook->addCallback($this->committed(...));
        $this->drops = new WeakMap();
        register_shutdown_function($this->shutDown(...));
    }

    /** False while jobs are to do without the table, because the migration has not run. */
    public function takesRows(): bool
    {
        return !Outboxes::fallBack() || $this->database->hasTable();
    }

    /**
     * For jobs that wait in memory. Their refusal must come while the transaction can still be rolled back.
     *
     * @param non-empty-list<Dispatch> $dispatches
     *
     * @throws PogodException if the node is away, or one of them can never be pushed
     */
    public function checkWithNode(array $dispatches): void
    {
        $node = new Node(WithoutExtension::newClient()->outbox(...), $this->database);
        $pushes = array_map(static fn (Dispatch $one): Push => $one->push(), $dispatches);
        foreach ($node->checkAll($pushes) as $place => $answer) {
            if (!$answer->isAccepted()) {
                throw $dispatches[$place]->refusal($answer);
            }
        }
    }

    /**
     * Makes jobs rows of the open transaction.
     *
     * @param non-empty-list<Dispatch> $dispatches to one queue
     *
     * @throws PogodException if one of them can never be pushed
     */
    public function write(array $dispatches): void
    {
        self::refuseTwins($dispatches);
        $this->awaitCommit();

        $answer = $this->outbox->write(array_map(static fn (Dispatch $one): Push => $one->push(), $dispatches));
        if (!$answer->isAccepted()) {
            throw $dispatches[0]->refusal($answer);
        }

        $connection = $this->database->connection();
        foreach ($dispatches as $dispatch) {
            if ($dispatch->key !== null) { // another job may have the key, and then none would free the lock
                $dispatch->lock->free();
            } elseif ($dispatch->lock->outlivesRollbackOf($connection)) {
                $dispatch->lock->freeInDoubt(); // by exit()
                $this->locks[$connection->transactionLevel()][] = $dispatch->lock;
            } else {
                $dispatch->lock->keep();
            }
        }
    }

    /**
     * @param string $why see Warnings
     *
     * @throws LogicException if the outbox is strict
     */
    public function tellOfUnprotected(string $job, string $why): void
    {
        if (Outboxes::areStrict()) {
            throw Warnings::refusal($job, $why);
        }

        $this->outbox->warnings->add($job, $why, Log::warning(...));
    }

    /** The transactions above a level have ended without a commit. */
    public function rolledBackTo(int $level): void
    {
        foreach ($this->takeLocksAbove($level) as $lock) {
            $lock->free();
        }
        if ($level === 0 || !$this->database->inTransaction()) {
            $this->outbox->rolledBack();
        }
    }

    /** A failed commit and a lost connection have no event. Call this before another process needs the locks. */
    public function catchUp(): void
    {
        $connection = app('db')->getConnections()[$this->database->connectionName] ?? null;
        if (OpenTransactions::isOutside($connection?->transactionLevel() ?? 0)) {
            $this->rolledBackTo(0);
        }
    }

    /** Runs $drop if the commit that jobs wait for is going to be a rollback, unless their $guard is gone by then. */
    public function ifDoomed(object $guard, Closure $drop): void
    {
        $this->drops[$guard] = $drop;
    }

    /** After an error that the application has caught, PostgreSQL rolls back, but calls the commit a success. */
    public function committing(): void
    {
        $connection = $this->database->connection();
        [$drops, $this->drops] = [$this->drops, new WeakMap()];
        if (($this->locks === [] && count($drops) === 0) || $connection->getDriverName() !== 'pgsql') {
            return;
        }

        try {
            $connection->getPdo()->exec('SELECT 1');
        } catch (PDOException) {
            $this->rolledBackTo(0);
            foreach ($drops as $drop) {
                $drop();
            }
        }
    }

    /** A nested transaction leaves its rows to the one around it. */
    public function committedTo(int $level): void
    {
        if ($level === 0) {
            $this->committed(); // if another connection has used up the hook
        }
        foreach ($this->takeLocksAbove($level) as $lock) {
            $this->locks[$level][] = $lock;
        }
    }

    private function committed(): void
    {
        // Laravel also runs the hook when another connection of the same name commits, such as "mysql::write".
        if (!OpenTransactions::isOutside($this->database->connection()->transactionLevel())) {
            return;
        }

        foreach ($this->takeLocksAbove(-1) as $lock) {
            $lock->keep();
        }
        $this->outbox->committed();
    }

    /** A fatal error runs no destructor. */
    private function shutDown(): void
    {
        if (in_array(error_get_last()['type'] ?? null, [E_ERROR, E_COMPILE_ERROR], true)) {
            $this->rolledBackTo(0);
        }
    }

    private function awaitCommit(): void
    {
        $records = app('db.transactions')->getCommittedTransactions();
        if (!$records->containsStrict($this->hook)) {
            $this->rolledBackTo(0); // if events are faked, nothing else has told of it
            $records->prepend($this->hook);
        }
    }

    /** @return list<DispatchLock> */
    private function takeLocksAbove(int $level): array
    {
        $taken = array_filter($this->locks, static fn (int $own): bool => $own > $level, ARRAY_FILTER_USE_KEY);
        $this->locks = array_diff_key($this->locks, $taken);

        return array_merge(...$taken);
    }

    /**
     * The node would drop the second, and a batch would wait for it for ever.
     *
     * @param non-empty-list<Dispatch> $dispatches
     */
    private static function refuseTwins(array $dispatches): void
    {
        foreach (array_count_values(array_filter(array_column($dispatches, 'key'))) as $key => $count) {
            if ($count > 1) {
                throw new RuntimeException("No job of the bulk was queued: it has $count jobs with the key [$key].");
            }
        }
    }
}
