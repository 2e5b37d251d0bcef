<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Closure;
use InvalidArgumentException;
use LogicException;
use Pogod\Answers\Answer;
use Pogod\Client;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Pogod\Scopes\Scopes;
use Throwable;

/**
 * The outbox of one database connection. The packages for Laravel and Symfony give it their pushes, and tell it of the
 * end of each transaction. DESIGN.md gives the reasons.
 *
 * @internal
 */
final class Outbox
{
    public readonly Table $table;
    public readonly Sweeper $sweeper;
    public readonly Warnings $warnings;

    private readonly OutboxCalls $node;
    private readonly ThrottledErrorLog $complaints;
    private readonly DirectSender $direct;

    /** For the pushes that must never become rows. */
    private readonly NodeSender $withoutRow;

    /** Of the rows that were written since the last transaction ended. */
    private ?RowKeys $keys = null;

    private bool $looksAtShutdown = false;

    /** @param Closure(Throwable): void $log gets the errors that no caller gets */
    public function __construct(public readonly Database $database, Client $client, Closure $log)
    {
        $this->table = new Table($database);
        $this->complaints = new ThrottledErrorLog($log);
        $this->node = new OutboxCalls((new CircuitBreaker($client->outbox(...)))->call(...), $database);
        $this->direct = new DirectSender($database, $this->node, $this->complaints);
        $this->withoutRow = new NodeSender($client->node());
        $this->sweeper = new Sweeper($database, new OutboxCalls($client->outbox(...), $database), $this->complaints);
        $this->warnings = new Warnings($database, $this->node, $client->node());
    }

    /**
     * Deletes rows, so that their jobs never run.
     *
     * @param array<self>  $outboxes
     * @param list<string> $ids      as an operator has typed them
     *
     * @return list<string> the ids
     *
     * @throws InvalidArgumentException if an id is wrong; nothing is deleted then
     */
    public static function deleteRows(array $outboxes, array $ids): array
    {
        $ids = array_values(array_unique(array_map(trim(...), $ids)));
        $wellFormed = array_values(preg_grep('/^[\d-]+$/D', $ids));
        $found = array_map(static fn (self $one): array => $one->table->rows($wellFormed), $outboxes);

        $missing = implode(', ', array_diff($ids, array_column(array_merge(...array_values($found)), 'key')));
        if ($missing !== '') {
            throw new InvalidArgumentException("No row has the id $missing. Nothing was deleted.");
        }

        foreach ($found as $i => $rows) {
            $outboxes[$i]->table->delete(array_column($rows, 'key'));
            array_map(Dropped::asDeletedRow(...), array_filter(array_column($rows, 'push')));
        }

        return $ids;
    }

    /**
     * Makes a push a row of the open transaction, gives it to another scope, or makes it at once. The answer has no id
     * unless the job exists. One with on_duplicate is refused where it would become a row.
     *
     * @throws Throwable as write() does
     */
    public function push(Push $push): Answer
    {
        if ($this->database->inTransaction()) {
            return $this->write([$push]);
        }
        if ($push->replaces()) {
            return $push->explain(Answer::to(fn (): Answer => $this->withoutRow->push($push)));
        }

        return Scopes::holder()?->hold($this->direct, $push)
            ?? $push->explain($this->direct->send([$push->succeeding()])[0]);
    }

    /**
     * Makes pushes rows of the open transaction. If it is known that one can never be made, it writes nothing, and
     * returns that refusal.
     *
     * @param list<Push> $pushes
     *
     * @throws Throwable what the database throws
     */
    public function write(array $pushes): Answer
    {
        $pushes = array_map(static fn (Push $push): Push => $push->succeeding(), $pushes);
        $refusal = $this->refusalOf($pushes);
        if ($refusal) {
            return $refusal;
        }

        $this->lookAtShutdown();
        $this->keys ??= new RowKeys();
        $rows = [];
        foreach ($pushes as $push) {
            $rows[$this->keys->next()] = $push;
        }
        $this->table->insert($rows);

        return Answer::later();
    }

    /**
     * Pushes the rows of the transaction that has ended, and does not throw. It reads them back, because only the
     * database knows which of them a savepoint or an error has taken away. Without this call, the sweeper pushes them.
     */
    public function committed(): void
    {
        $keys = $this->keys;
        $this->keys = null;
        if ($keys === null) {
            return;
        }

        try {
            Scopes::flush();
            (new RowPass($this->table, $this->node, $keys->span()))->run();
        } catch (Throwable $e) {
            $this->complaints->add($e);
        }
    }

    /** Call it when the whole transaction is rolled back. */
    public function rolledBack(): void
    {
        $this->keys = null;
    }

    /** It comes after the application's shutdown functions, which may yet commit. */
    private function lookAtShutdown(): void
    {
        if (!$this->looksAtShutdown) {
            $this->looksAtShutdown = true;
            register_shutdown_function(fn () => register_shutdown_function($this->tellOfOpenRows(...)));
        }
    }

    private function tellOfOpenRows(): void
    {
        if ($this->keys !== null && $this->database->inTransaction()) {
            $this->complaints->add(new LogicException(
                "The script has left a transaction open on [{$this->database->name()}]: rolled back, with its jobs.",
            ));
        }
    }

    /** @param list<Push> $pushes */
    private function refusalOf(array $pushes): ?Answer
    {
        foreach ($this->node->checkAll($pushes) as $place => $answer) {
            $isRefused = $answer->isDecided() && !$answer->isAccepted();
            $refusal = $isRefused ? $answer : $this->table->faultOf($pushes[$place]);
            if ($refusal) {
                return $pushes[$place]->explain($refusal);
            }
        }

        return null;
    }
}
