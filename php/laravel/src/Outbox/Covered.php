<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Illuminate\Database\DatabaseTransactionRecord;
use Illuminate\Database\Events\ConnectionEvent;
use Illuminate\Database\Events\TransactionBeginning;
use Illuminate\Database\Events\TransactionCommitted;
use Illuminate\Database\Events\TransactionCommitting;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\Dispatch;
use Pogod\Laravel\WithoutExtension;
use Pogod\Outbox\Outbox;
use Pogod\Pushes\Push;
use RuntimeException;
use Throwable;

/**
 * A database connection that has an outbox. It tells that of its transactions.
 *
 * @internal
 */
final class Covered
{
    public readonly Outbox $outbox;

    /** Stands first among the nested transactions that Laravel has seen commit. So its callback runs before theirs. */
    private readonly DatabaseTransactionRecord $hook;

    public function __construct(public readonly LaravelDatabase $database)
    {
        $this->outbox = new Outbox($database, WithoutExtension::newClient(), report(...));
        $this->hook = new DatabaseTransactionRecord($database->connectionName, 1);
        $this->hook->addCallback($this->committed(...));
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
        foreach ($dispatches as $dispatch) {
            if ($dispatch->key !== null) { // another job may have the key, and then none would free the lock
                $dispatch->lock->free();
            }
        }

        $answer = $this->outbox->write(array_map(static fn (Dispatch $one): Push => $one->push(), $dispatches));
        if (!$answer->isAccepted()) {
            throw $dispatches[0]->refusal($answer);
        }

        foreach ($dispatches as $dispatch) {
            $dispatch->lock->leaveToOutbox();
        }
        foreach ($answer->isDuplicate ? [] : $dispatches as $dispatch) {
            ($dispatch->queued)('');
        }
    }

    /** Takes an event of its connection. */
    public function follow(ConnectionEvent $event): void
    {
        $isOutermost = $event->connection->transactionLevel() === 1;
        match (true) {
            $event instanceof TransactionCommitting => $this->committing(),
            $event instanceof TransactionCommitted => $this->committed(), // if another connection has used up the hook
            $event instanceof TransactionBeginning && $isOutermost => $this->outbox->rolledBack(),
            default => $this->catchUp(),
        };
    }

    /** A failed commit and a lost connection have no event. Call this before another dispatch needs the locks. */
    public function catchUp(): void
    {
        $connection = app('db')->getConnections()[$this->database->connectionName] ?? null;
        if (OpenTransactions::isOutside($connection?->transactionLevel() ?? 0)) {
            $this->outbox->rolledBack();
        }
    }

    /** @param string $why see Warnings */
    public function warn(Dispatch $dispatch, string $why): void
    {
        $line = $this->outbox->warnings->lineFor($dispatch->name(), $why);
        if ($line !== null) {
            Log::warning($line);
        }
    }

    private function committing(): void
    {
        try {
            $this->outbox->committing();
        } catch (Throwable $e) { // Laravel would leave the transaction open
            rescue($this->database->connection()->rollBack(...), report: false);

            throw $e;
        }
    }

    private function committed(): void
    {
        // Laravel also runs the hook when another connection of the same name commits, such as "mysql::write".
        if (OpenTransactions::isOutside($this->database->connection()->transactionLevel())) {
            $this->outbox->committed();
        }
    }

    private function awaitCommit(): void
    {
        $records = app('db.transactions')->getCommittedTransactions();
        if (!$records->containsStrict($this->hook)) {
            $this->outbox->rolledBack(); // if events are faked, nothing else has told of it
            $records->prepend($this->hook);
        }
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
