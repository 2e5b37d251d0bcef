<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\PendingBatch;
use Illuminate\Support\Collection;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Pushes\Dispatch;
use Pogod\Laravel\Pushes\DroppedJob;
use Pogod\Scopes\Scopes;
use Pogod\Scopes\StepScope;
use Pogod\Steps\Kept;

/**
 * The jobs of a step for which a batch or a chain waits. They never come if the step is not kept, or if the node drops
 * them for their keys.
 *
 * So they are noted beforehand. After the step, this attempt or the next settles the notes, which may be repeated.
 * In doubt a job stays counted: a batch must not finish before its jobs.
 *
 * @internal
 */
final class AwaitedJobs
{
    /** A value of the store has at most 1 MiB, and JSON may double a payload. */
    private const BYTES_IN_NOTE = 480 << 10;

    private readonly Notes $notes;

    /** @var array<string, BatchTally> of the running step, by the id of the batch */
    private array $tallies = [];

    /** @param Closure(): Kept $kept asks the node anew */
    public function __construct(CurrentJob $job, private readonly Closure $kept)
    {
        $this->notes = new Notes('step-jobs', $job);
    }

    public function subscribeTo(StepScope $step): void
    {
        $this->settle();
        $this->tallies = [];
        $step->attach($this);
        $step->onKept(fn () => rescue($this->settle(...)));

        // The node answers no attempt whose job is cancelled or another's. The notes may be that other's, and stay.
        $step->onDropped(function () use ($step): void {
            foreach ($step->isInDoubt ? [] : $this->tallies as $tally) {
                rescue($tally->takeBack(...));
            }
        });
    }

    /**
     * Call it within the transaction in which a batch counts them.
     *
     * @param array<Dispatch> $bulk one that goes past any outbox
     */
    public static function noteBulk(array $bulk): void
    {
        $jobs = new Collection(array_column(array_column($bulk, 'lock'), 'job'));
        $id = $jobs->first()->batchId ?? null;
        $step = is_string($id) ? Scopes::step() : null;
        if ($step === null) {
            return;
        }

        // A chain that a job has brought along is no part of the batch.
        $chained = $jobs->flatMap(static fn (mixed $job): array => $job->chained ?? []);
        $count = $jobs->count() + $chained->filter(static fn (string $job): bool => str_contains($job, $id))->count();
        $step->subscriber(self::class)?->tallyOf($step->name, $id, $count)->add($count);
    }

    /** Call it before the node is asked to keep the step. */
    public function noteKeyed(StepScope $step): void
    {
        $keyed = $step->keyed();
        $remnantOf = static fn (array $push): ?string => DroppedJob::remnantOf($push['payload'], self::BYTES_IN_NOTE);
        $mayBeMissed = array_filter($keyed, static fn (array $push): bool => !DroppedJob::mayExist($push['options']));
        $remnants = array_filter(array_map($remnantOf, $mayBeMissed));
        $longest = max([1, ...array_map(strlen(...), $remnants)]);

        foreach (array_chunk($remnants, max(1, intdiv(self::BYTES_IN_NOTE, $longest)), preserve_keys: true) as $some) {
            $this->notes->add(['step' => $step->name, 'keyed' => $some]);
        }
    }

    /** Settles all notes, also those of an earlier attempt. */
    public function settle(): void
    {
        $kept = ($this->kept)();
        foreach ($this->notes->all() as $note) {
            if (isset($note['tally'])) {
                // @mago-expect analysis:too-few-arguments the array has the arguments
                $tally = new BatchTally(...$note['tally']);
                $kept->has('step', $note['step']) ? $tally->delete() : $tally->takeBack();
            } else {
                $dropped = array_intersect_key($note['keyed'], array_flip($kept->duplicatesOf($note['step'])));
                array_map(DroppedJob::handleRemnant(...), $dropped);
            }
        }
        $this->notes->clear();
    }

    private function tallyOf(string $step, string $batch, int $jobs): BatchTally
    {
        if (!($this->tallies[$batch] ?? null)?->exists()) {
            $this->tallies[$batch] = BatchTally::begin($batch, $jobs, isNew: Caller::isWithin(PendingBatch::class));
            $this->notes->add(['step' => $step, 'tally' => get_object_vars($this->tallies[$batch])]);

            // This throws if the job is another attempt's, which may have read the notes already.
            ($this->kept)()->has('step', $step);
        }

        return $this->tallies[$batch];
    }
}
