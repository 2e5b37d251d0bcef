<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Bus\Batch;
use Illuminate\Database\DatabaseTransactionRecord;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Outbox\Covered;
use Pogod\Laravel\Outbox\OpenTransactions;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Outbox\Unprotected;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Answer;
use Pogod\Node\Collector;
use Pogod\Pushes\Block;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\WhenFreed;

/**
 * Decides when and how jobs are pushed, if the application has an outbox or is within together().
 *
 * While a transaction with an outbox is open, a job waits for all open transactions. The one that began first commits
 * last, so only that one can take the job as a row. The job waits for the others in memory.
 *
 * @internal
 */
final class Detour
{
    /** @var array<string, Covered> by their connection */
    private readonly array $outboxes;

    public function __construct(private readonly Timing $timing)
    {
        $this->outboxes = Outboxes::areConfigured() ? app(Outboxes::class)->all() : [];
    }

    public static function isNeeded(): bool
    {
        return Outboxes::areConfigured() || Block::isOpen();
    }

    /** @return 'transaction'|'step'|'block'|null for whose end the job's push has to wait, if it is made now */
    public static function waitOf(object $job): ?string
    {
        return match (true) {
            ($job->afterCommit ?? null) !== false && Outboxes::inTransaction() !== [] => 'transaction',
            Collector::isActive() => 'step',
            Block::isOpen() => 'block',
            default => null,
        };
    }

    /** What a timing comes to now. The jobs of a bulk that fare alike go together, and keep their order. */
    public static function effective(Timing $timing): Timing
    {
        return match (true) {
            OpenTransactions::now() === [] => Timing::Unsaid,
            $timing === Timing::Unsaid && Outboxes::inTransaction() !== [] => Timing::AfterCommit,
            default => $timing,
        };
    }

    /** For a job that has timed out. Neither its transaction nor its block will end, so they must take no more jobs. */
    public static function close(): void
    {
        rescue(app(Outboxes::class)->rollBack(...));
        Block::stopHolding();
    }

    /** Returns the job's id, which is empty if the job does not exist yet. */
    public function push(Dispatch $dispatch): string
    {
        return $this->whenDue([$dispatch], function (?Covered $covered) use ($dispatch): string {
            ($dispatch->queueing)();

            return $covered ? self::write($covered, [$dispatch]) : $this->pushOutside($dispatch);
        }) ?? '';
    }

    /**
     * Pushes all jobs or none.
     *
     * @param non-empty-list<Dispatch> $dispatches to one queue
     * @param Closure(): void          $straight   does so without an outbox
     */
    public function pushAll(array $dispatches, Closure $straight): void
    {
        if (array_column(OpenTransactions::now(), 'level') === [1] && Caller::isWithin(Batch::class)) {
            $this->tellIfUnprotected($dispatches[0], Unprotected::reasonInCallers(...));
        }

        $this->whenDue($dispatches, function (?Covered $covered) use ($dispatches, $straight): void {
            $taker = $covered ?? $this->outboxOutside();
            if (!$taker?->takesRows()) {
                $straight();

                return;
            }

            foreach ($dispatches as $dispatch) {
                ($dispatch->queueing)();
            }
            $taker->database->connection()->transaction(static fn (): string => self::write($taker, $dispatches));
        });
    }

    /**
     * @param list<Dispatch>             $dispatches
     * @param Closure(?Covered): ?string $push       gets the outbox of the transaction that is to have the rows
     */
    private function whenDue(array $dispatches, Closure $push): ?string
    {
        $waitsForNone = $this->timing === Timing::Unsaid && $this->outboxes === [];
        if ($waitsForNone || $this->timing === Timing::BeforeCommit) {
            return $push(null);
        }

        if (Outboxes::inTransaction() !== []) {
            return $this->afterOthers($dispatches, $push);
        }

        $this->tellIfUnprotected($dispatches[0], Unprotected::reason(...));
        if ($this->timing === Timing::Unsaid || OpenTransactions::now() === []) {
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
     * @param list<Dispatch>             $dispatches
     * @param Closure(?Covered): ?string $push
     * @param string                     $why        they are no rows, if no transaction is open any more
     */
    private function afterOthers(array $dispatches, Closure $push, string $why = Unprotected::WAITED): ?string
    {
        $open = OpenTransactions::now();
        if ($open === []) {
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
            array_walk($locks, static fn (DispatchLock $lock) => $lock->free());
        };

        // Laravel 10 has no callbacks for a rollback, but it drops those for the commit.
        foreach ($open as $name => $record) {
            $guard = new WhenFreed($drop);
            $record->addCallback($guard->cancel(...));
            ($this->outboxes[$name] ?? null)?->ifDoomed($guard, $drop);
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

        if (Block::isOpen()) {
            $outbox ? $outbox->push($push) : Block::hold(NodeSender::of(WithoutExtension::node()), $push);

            return '';
        }

        $answer = $outbox?->push($push)
            ?? Answer::decode(Node::push($push->queue, $push->payload, $push->options));
        $dispatch->settle($answer);
        if ($answer->isDuplicate) {
            DroppedJob::atDispatch($push, $answer->id);
        }

        return $answer->isAccepted() ? $answer->id : throw $dispatch->refusal($answer);
    }

    /** The outbox for jobs that belong to no transaction. A step keeps such jobs itself. */
    private function outboxOutside(): ?Covered
    {
        foreach ($this->outboxes as $covered) {
            if ($covered->database->isChosen()) {
                return $covered->database->commitsAtOnce() && !Collector::isActive() ? $covered : null;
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
        foreach (Collector::isActive() ? [] : $this->outboxes as $name => $covered) {
            $why = $reason((string) $name);
            if ($why !== null) {
                $covered->tellOfUnprotected($dispatch->name(), $why);
            }
        }
    }

    /** @param non-empty-list<Dispatch> $dispatches */
    private static function write(Covered $covered, array $dispatches): string
    {
        $covered->write($dispatches);
        foreach ($dispatches as $dispatch) {
            ($dispatch->queued)('');
        }

        return '';
    }
}
