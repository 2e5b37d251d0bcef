<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\PendingBatch;
use Illuminate\Support\Collection;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Queue\DroppedJob;
use Pogod\Node\Answer;
use Pogod\Node\Collector;
use Pogod\Steps\Kept;
use Pogod\Steps\StepException;
use Pogod\Steps\Suspended;
use Throwable;

/**
 * The jobs of a step for which a batch or a chain waits. They never come if the step is not kept, or if the node drops
 * them for their keys.
 *
 * So they are noted beforehand. After the step, this attempt or the next settles the notes, which may be repeated.
 * In doubt a job stays counted: a batch must not finish before its jobs.
 *
 * @internal
 */
final class ChildJobs
{
    /** A value of the store has at most 1 MiB, and JSON may double a payload. */
    private const BYTES_IN_NOTE = 480 << 10;

    /** Those of the step that runs in this process. */
    private static ?self $current = null;

    private readonly Notes $notes;
    private string $step = '';

    /** @var array<string, BatchTally> of the running step, by the id of the batch */
    private array $tallies = [];

    /** @var (Closure(): Kept)|null */
    private ?Closure $kept = null;

    /** How often the node was asked to keep the running step. */
    private int $keeps = 0;

    /** @param string $uuid the job's, which a retry keeps */
    public function __construct(string $uuid)
    {
        $this->notes = new Notes("pogod:step-jobs:$uuid:");
    }

    /**
     * Call it within the transaction in which a batch counts them.
     *
     * @param Collection<int, mixed> $jobs of a bulk that goes past any outbox
     */
    public static function noteBulk(Collection $jobs): void
    {
        $id = $jobs->first()->batchId ?? null;
        if (self::$current === null || !is_string($id) || !Collector::isActive()) {
            return;
        }

        // A chain that a job has brought along is no part of the batch.
        $chained = $jobs->flatMap(static fn (mixed $job): array => $job->chained ?? []);
        $count = $jobs->count() + $chained->filter(static fn (string $job): bool => str_contains($job, $id))->count();
        self::$current->tallyOf($id, $count)->add($count);
    }

    /**
     * Call it each time before the node is asked to keep the step.
     *
     * @param array<int, array<string, mixed>> $keyed see Collector
     */
    public function beforeKeeping(array $keyed): void
    {
        if ($this->keeps === 0) {
            rescue(fn () => $this->noteKeyed($keyed)); // an error must not make the step's work run again
        }
        $this->keeps++;
    }

    /**
     * @param Closure(): string $step does a step's work, and keeps its result
     * @param Closure(): Kept   $kept asks the node anew
     */
    public function around(string $name, Closure $step, Closure $kept): string
    {
        $this->settle($kept());

        $this->step = $name;
        $this->kept = $kept;
        $this->tallies = [];
        $this->keeps = 0;
        self::$current = $this;
        try {
            $result = $step();
        } catch (Throwable $e) {
            rescue(fn () => $this->settleAfter($e, $kept()));

            throw $e;
        } finally {
            self::$current = null;
            $this->kept = null;
        }

        rescue(fn () => $this->settle($kept()));

        return $result;
    }

    /** Settles all notes, also those of an earlier attempt. */
    public function settle(Kept $kept): void
    {
        foreach ($this->notes->all() as $note) {
            if (isset($note['tally'])) {
                $tally = new BatchTally(...$note['tally']);
                $kept->has('step', $note['step']) ? $tally->delete() : $tally->takeBack();
            } else {
                $dropped = array_intersect_key($note['keyed'], array_flip($kept->duplicatesOf($note['step'])));
                array_map(DroppedJob::handleRemnant(...), $dropped);
            }
        }
        $this->notes->clear();
    }

    private function settleAfter(Throwable $e, Kept $kept): void
    {
        $isSurelyNotKept = $this->keeps === 0 || ($this->keeps === 1 && $e instanceof Suspended);
        $mayYetBeKept = $e instanceof StepException && Answer::behind($e)->isWorthRepeating();

        // The node answers no attempt whose job is cancelled or another's. The notes may be that other's, and stay.
        if ($isSurelyNotKept) {
            array_map(static fn (BatchTally $tally) => $tally->takeBack(), $this->tallies);
        } elseif (!$mayYetBeKept) {
            $this->settle($kept);
        }
    }

    private function tallyOf(string $batch, int $jobs): BatchTally
    {
        if (!($this->tallies[$batch] ?? null)?->exists()) {
            $this->tallies[$batch] = BatchTally::begin($batch, $jobs, isNew: Caller::isWithin(PendingBatch::class));
            $this->notes->add(['step' => $this->step, 'tally' => get_object_vars($this->tallies[$batch])]);

            // This throws if the job is another attempt's, which may have read the notes already.
            ($this->kept)()->has('step', $this->step);
        }

        return $this->tallies[$batch];
    }

    /** @param array<int, array<string, mixed>> $keyed */
    private function noteKeyed(array $keyed): void
    {
        $remnantOf = static fn (array $push): ?string => DroppedJob::remnantOf($push['payload'], self::BYTES_IN_NOTE);
        $mayBeMissed = array_filter($keyed, static fn (array $push): bool => !DroppedJob::mayExist($push['options']));
        $remnants = array_filter(array_map($remnantOf, $mayBeMissed));
        $longest = max([1, ...array_map(strlen(...), $remnants)]);

        foreach (array_chunk($remnants, max(1, intdiv(self::BYTES_IN_NOTE, $longest)), preserve_keys: true) as $some) {
            $this->notes->add(['step' => $this->step, 'keyed' => $some]);
        }
    }
}
