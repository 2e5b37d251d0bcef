<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dispatch;

use Closure;
use Illuminate\Bus\Batch;
use Illuminate\Bus\BatchRepository;
use Illuminate\Bus\DatabaseBatchRepository;
use Illuminate\Database\DatabaseTransactionRecord;
use Illuminate\Support\Collection;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Node;
use Pogod\Laravel\Outbox\OutboxConnection;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Outbox\Unprotected;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Pushes\Dispatch;
use Pogod\Laravel\Pushes\Timing;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Steps\AwaitedJobs;
use Pogod\Laravel\Transactions\OpenTransactions;
use Pogod\Laravel\Unique\DispatchLock;
use Pogod\Scopes\BlockScope;
use Pogod\Scopes\Scopes;

/**
 * Decides when and how jobs are pushed: all bulks and children, and single jobs if there is an outbox or a block.
 *
 * While a transaction with an outbox is open, a job waits for all open transactions. The one that began first commits
 * last, so only that one can take the job as a row. The job waits for the others in memory. A child waits for none.
 *
 * @internal
 */
final class Router
{
    /** @var array<string, OutboxConnection> by their connection */
    private readonly array $outboxes;

    public function __construct()
    {
        $this->outboxes = OutboxSettings::areConfigured() ? app(Outboxes::class)->all() : [];
    }

    public static function isNeeded(): bool
    {
        return OutboxSettings::areConfigured() || Scopes::holder() instanceof BlockScope || ChildMark::isPushing();
    }

    /** For a job that has timed out. Neither its transaction nor its block will end, so they must take no more jobs. */
    public static function close(): void
    {
        rescue(app(Outboxes::class)->rollBack(...));
        Scopes::stopHolding();
    }

    /** Returns the job's id, which is empty if the job does not exist yet. */
    public function push(Dispatch $dispatch): string
    {
        return $this->whenDue([$dispatch], function (?OutboxConnection $outbox) use ($dispatch): string {
            ($dispatch->queueing)();

            return $outbox ? self::write($outbox, [$dispatch]) : $this->pushOutside($dispatch);
        }) ?? '';
    }

    /** @param Collection<int, Dispatch> $bulk to one queue; of those with the same timing, all are pushed or none */
    public function pushBulk(Collection $bulk): void
    {
        if ($this->outboxes !== [] && !self::passesOutbox($bulk)) {
            $bulk->groupBy(static fn (Dispatch $one): string => self::effective($one->timing)->name)
                ->each(fn (Collection $some) => $this->pushAll($some->all()));

            return;
        }

        [$later, $now] = $bulk->partition(static fn (Dispatch $one): bool => $one->timing === Timing::AfterCommit);
        AwaitedJobs::noteBulk($bulk->all());
        BulkPush::send($now->all());
        if ($later->isNotEmpty()) {
            app('db.transactions')->addCallback(static fn () => BulkPush::send($later->all()));
        }
    }

    /**
     * Unless the application has a transaction open, two bulks do not become rows. That of a step is pushed with its
     * result. And only the node can refuse a signalKey() that is taken, for which a batch would wait for ever.
     *
     * @param Collection<int, Dispatch> $bulk
     */
    private static function passesOutbox(Collection $bulk): bool
    {
        $isBatch = isset($bulk[0]->lock->job->batchId);
        $ofBatch = $isBatch && app(BatchRepository::class) instanceof DatabaseBatchRepository ? 1 : 0;
        if (array_sum(array_column(OpenTransactions::now(), 'level')) > $ofBatch) {
            return false;
        }

        return Scopes::step() || ($bulk->whereNotNull('key')->isNotEmpty() && Node::answers($bulk[0]->queue));
    }

    /** What a timing comes to now. The jobs of a bulk that fare alike go together, and keep their order. */
    private static function effective(Timing $timing): Timing
    {
        return match (true) {
            OpenTransactions::now() === [] => Timing::Unsaid,
            $timing === Timing::Unsaid && OutboxSettings::inTransaction() !== [] => Timing::AfterCommit,
            default => $timing,
        };
    }

    /** @param non-empty-list<Dispatch> $dispatches */
    private function pushAll(array $dispatches): void
    {
        if (array_column(OpenTransactions::now(), 'level') === [1] && Caller::isWithin(Batch::class)) {
            $this->tellIfUnprotected($dispatches[0], Unprotected::reasonInCallers(...));
        }

        $this->whenDue($dispatches, function (?OutboxConnection $outbox) use ($dispatches): void {
            $taker = $outbox ?? $this->outboxOutside();
            if (!$taker?->takesRows()) {
                AwaitedJobs::noteBulk($dispatches);
                BulkPush::send($dispatches);

                return;
            }

            foreach ($dispatches as $dispatch) {
                ($dispatch->queueing)();
            }
            $taker->database->connection()->transaction(static fn (): string => self::write($taker, $dispatches));
        });
    }

    /**
     * @param list<Dispatch> $dispatches
     * @param Closure(?OutboxConnection): ?string $push gets the outbox of the transaction that is to have the rows
     */
    private function whenDue(array $dispatches, Closure $push): ?string
    {
        $timing = $dispatches[0]->timing;
        $waitsForNone = $timing === Timing::Unsaid && $this->outboxes === [];
        if ($waitsForNone || $timing === Timing::BeforeCommit || ChildMark::isPushing()) {
            return $push(null);
        }

        if (OutboxSettings::inTransaction() !== []) {
            return $this->afterOthers($dispatches, $push);
        }

        $this->tellIfUnprotected($dispatches[0], Unprotected::reason(...));
        if ($timing === Timing::Unsaid || OpenTransactions::now() === []) {
            return $push(null);
        }

        self::afterCommit($dispatches, static fn () => $push(null));

        return null;
    }

    /**
     * Waits as Laravel does. Its newer versions free the locks at a rollback.
     *
     * @param list<Dispatch> $dispatches
     */
    private static function afterCommit(array $dispatches, Closure $push): void
    {
        $transactions = app('db.transactions');
        if (method_exists($transactions, 'addCallbackForRollback')) {
            foreach ($dispatches as $dispatch) {
                $transactions->addCallbackForRollback($dispatch->lock->free(...));
            }
        }

        $transactions->addCallback($push);
    }

    /**
     * @param list<Dispatch> $dispatches
     * @param Closure(?OutboxConnection): ?string $push
     * @param string $why they are no rows, if no transaction is open any more
     */
    private function afterOthers(array $dispatches, Closure $push, string $why = Unprotected::WAITED): ?string
    {
        $open = OpenTransactions::now();
        if ($open === []) {
            // @mago-expect analysis:invalid-method-access only a router with outboxes comes here
            current($this->outboxes)->tellOfUnprotected($dispatches[0]->name(), $why);

            return $push(null);
        }

        $first = $this->outboxes[array_key_first($open)] ?? null;
        if ($first && count($open) === 1) {
            if ($first->takesRows()) {
                return $push($first);
            }
            $first->checkWithNode($dispatches);
            $why = Unprotected::NO_TABLE;
        }

        $this->afterLast($open, $dispatches, fn () => $this->afterOthers($dispatches, $push, $why));

        return null;
    }

    /**
     * Goes on when the transaction that began last has committed. A rollback of any of them drops the jobs.
     *
     * @param non-empty-array<DatabaseTransactionRecord> $open
     * @param list<Dispatch>                             $dispatches
     */
    private function afterLast(array $open, array $dispatches, Closure $goOn): void
    {
        $locks = array_column($dispatches, 'lock');
        array_walk($locks, static fn (DispatchLock $lock) => $lock->freeInDoubt());

        $drop = static function () use ($locks, &$goOn): void {
            $goOn = null;
            // @mago-expect analysis:invalid-argument array_walk() passes each lock
            array_walk($locks, static fn (DispatchLock $lock) => $lock->free());
        };
        foreach (array_keys($open) as $name) {
            $scope = ($this->outboxes[$name] ?? null)?->scope() ?? OpenTransactions::scope((string) $name);
            $scope->onDropped($drop);
        }

        // The callbacks of a nested transaction would run before those of earlier dispatches.
        OpenTransactions::outermost(end($open))->addCallback(static function () use (&$goOn): void {
            $goOn?->__invoke();
        });
    }

    private function pushOutside(Dispatch $dispatch): string
    {
        $push = $dispatch->push();
        $outbox = $this->outboxOutside()?->outbox;
        if ($outbox) {
            $dispatch->lock->freeInDoubt(); // it fails only if neither the node nor the table has taken the job
        }

        // A block gives the push its answer later.
        $answer = ($outbox ?? Node::sender())->push($push);
        if (!$answer->isHeld() || Scopes::step()) {
            $dispatch->settle($answer);
        }

        return Dispatch::idOf($push, $answer);
    }

    /** The outbox for jobs that belong to no transaction. A step keeps such jobs itself. */
    private function outboxOutside(): ?OutboxConnection
    {
        foreach ($this->outboxes as $one) {
            if ($one->database->isChosen()) {
                return $one->database->commitsAtOnce() && !Scopes::step() ? $one : null;
            }
        }

        return null;
    }

    /**
     * A step that is cut off dispatches its jobs again.
     *
     * @param Closure(string): ?string $reason see Unprotected
     */
    private function tellIfUnprotected(Dispatch $dispatch, Closure $reason): void
    {
        foreach (Scopes::step() ? [] : $this->outboxes as $name => $outbox) {
            $why = $reason((string) $name);
            if ($why !== null) {
                $outbox->tellOfUnprotected($dispatch->name(), $why);
            }
        }
    }

    /** @param non-empty-list<Dispatch> $dispatches */
    private static function write(OutboxConnection $outbox, array $dispatches): string
    {
        $outbox->write($dispatches);
        foreach ($dispatches as $dispatch) {
            ($dispatch->queued)('');
        }

        return '';
    }
}
