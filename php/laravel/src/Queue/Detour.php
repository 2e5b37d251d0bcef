<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Outbox\Covered;
use Pogod\Laravel\Outbox\OpenTransactions;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Outbox\Pause;
use Pogod\Pushes\Answer;
use Pogod\Pushes\Block;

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
    private const SECONDS_BETWEEN_WARNINGS = 60;

    private static ?Pause $quiet = null;

    /** @var array<string, Covered> by their connection */
    private readonly array $outboxes;

    public function __construct(private readonly Timing $timing)
    {
        $this->outboxes = Outboxes::areConfigured() ? app(Outboxes::class)->all() : [];
    }

    public static function isNeeded(): bool
    {
        return Outboxes::areConfigured() || Held::isOpen();
    }

    /** What a timing comes to now. The jobs of a bulk that fare alike go together, and keep their order. */
    public static function effective(Timing $timing): Timing
    {
        $open = OpenTransactions::now();
        $isCovered = array_intersect_key($open, app(Outboxes::class)->all()) !== [];

        return match (true) {
            $open === [] => Timing::Unsaid,
            $timing === Timing::Unsaid && $isCovered => Timing::AfterCommit,
            default => $timing,
        };
    }

    /** For a job that has timed out. Neither its transaction nor its block will end, so they must take no more jobs. */
    public static function close(): void
    {
        rescue(app(Outboxes::class)->rollBack(...));
        Held::stop();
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
        $this->whenDue($dispatches, function (?Covered $covered) use ($dispatches, $straight): void {
            $taker = $covered ?? $this->outboxOutside();
            if ($taker === null) {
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

        $open = OpenTransactions::now();
        if (array_intersect_key($open, $this->outboxes) !== []) {
            return $this->afterOthers($dispatches, $push);
        }
        if ($open === [] || $this->timing === Timing::Unsaid) {
            return $push(null);
        }

        app('db.transactions')->addCallback(static fn () => $push(null));

        return null;
    }

    /**
     * @param list<Dispatch>             $dispatches
     * @param Closure(?Covered): ?string $push
     */
    private function afterOthers(array $dispatches, Closure $push): ?string
    {
        $open = OpenTransactions::now();
        if ($open === []) {
            self::warn();

            return $push(null);
        }

        $first = $this->outboxes[array_key_first($open)] ?? null;
        if ($first && count($open) === 1) {
            return $push($first);
        }

        foreach ($dispatches as $dispatch) {
            $dispatch->lock->freeIfDropped();
        }
        end($open)->addCallback(fn () => $this->afterOthers($dispatches, $push));

        return null;
    }

    private function pushOutside(Dispatch $dispatch): string
    {
        $push = $dispatch->push();
        $outbox = $this->outboxOutside()?->outbox;

        if (Held::isOpen()) {
            $outbox ? $outbox->push($push) : Held::add($push);

            return '';
        }

        $answer = $outbox?->push($push)
            ?? Answer::of(json_decode(Node::push($push->queue, $push->payload, $push->options), true));
        $dispatch->settle($answer);

        return $answer->isAccepted() ? $answer->id : throw $dispatch->refusal($answer);
    }

    /** The outbox for jobs that belong to no transaction. A step keeps such jobs itself. */
    private function outboxOutside(): ?Covered
    {
        $first = array_values($this->outboxes)[0] ?? null;

        return $first && !$first->database->inTransaction() && !Block::isInStep() ? $first : null;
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

    private static function warn(): void
    {
        if (self::$quiet?->isOver() ?? true) {
            self::$quiet = Pause::of(self::SECONDS_BETWEEN_WARNINGS);
            Log::warning(
                "A job was pushed without the protection of pogod's outbox, because it had to wait for a transaction "
                    . 'on another connection. Begin the transaction with the outbox first, and commit it last.',
            );
        }
    }
}
