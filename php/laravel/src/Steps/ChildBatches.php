<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\BatchRepository;
use Illuminate\Bus\PendingBatch;
use Illuminate\Support\Collection;
use Pogod\Laravel\Cache\Call;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Node\Answer;
use Pogod\Node\Collector;
use Pogod\Steps\Journal;
use Pogod\Steps\StepException;

/**
 * The batches to which a step adds jobs. Laravel counts those at once, but they are pushed only with the step's result.
 * If the step is not kept, their batch would wait for them for ever.
 *
 * So the counts are noted in pogod's store, and are taken back unless the step was kept. A batch that the step has
 * made is deleted. In doubt a count stays: a batch must not finish before its jobs.
 *
 * @internal
 */
final class ChildBatches
{
    /** Seconds for which a note waits for the next attempt. */
    private const REMEMBER_FOR = 30 * 86400;

    /** Those of the step that runs in this process. */
    private static ?self $current = null;

    private readonly string $key;
    private string $step = '';

    /** @var array<string, array{jobs: int, isNew: bool}> by the id of the batch */
    private array $counts = [];

    private bool $mayHaveNote;

    public function __construct(PogodJob $job)
    {
        $this->key = 'pogod:step-batches:' . ($job->uuid() ?? $job->getJobId());
        $this->mayHaveNote = $job->attempts() > 1 || $job->isRetried();
    }

    /** @param Collection<int, mixed> $jobs of a bulk that goes past any outbox */
    public static function note(Collection $jobs): void
    {
        $batches = self::$current;
        $id = $jobs->first()->batchId ?? null;
        if ($batches === null || !is_string($id) || !Collector::isActive()) {
            return;
        }

        // A chain that a job has brought along is no part of the batch.
        $chained = $jobs->flatMap(static fn (mixed $job): array => $job->chained ?? []);
        $count = $jobs->count() + $chained->filter(static fn (string $job): bool => str_contains($job, $id))->count();
        $isNew = Caller::isWithin(PendingBatch::class);
        $add = static fn () => $batches->add($id, $count, $isNew);
        app()->bound('db.transactions') ? app('db.transactions')->addCallback($add) : $add();
    }

    /**
     * @param Closure(): string  $step    does a step's work, and keeps its result
     * @param Closure(): Journal $journal asks the node anew
     */
    public function around(string $name, Closure $step, Closure $journal): string
    {
        if ($this->mayHaveNote) {
            $this->settle($journal());
        }

        $this->step = $name;
        $this->counts = [];
        self::$current = $this;
        $isInDoubt = false;
        try {
            return $step();
        } catch (StepException $e) {
            $isInDoubt = Answer::behind($e)->isWorthRepeating();

            throw $e;
        } finally {
            self::$current = null;
            if ($this->mayHaveNote && !$isInDoubt) {
                rescue(fn () => $this->settle($journal())); // or else the next attempt does
            }
        }
    }

    /** Takes back the counts of a step that is not kept, also if an earlier attempt has noted them. */
    public function settle(Journal $journal): void
    {
        $text = Call::make('read the batches of a step', 'kv_get', $this->key)['value'] ?? null;
        if ($text !== null) {
            ['step' => $step, 'counts' => $counts] = json_decode($text, true);
            $isKept = $journal->hasEnded('step', $step);

            $isOurs = Call::make('forget the batches of a step', 'kv_delete', $this->key, $text)['ok'];
            if ($isOurs && !$isKept) {
                $this->takeBackAll($step, $counts);
            }
        }
        $this->mayHaveNote = false;
    }

    private function add(string $id, int $count, bool $isNew): void
    {
        $this->counts[$id] ??= ['jobs' => 0, 'isNew' => $isNew];
        $this->counts[$id]['jobs'] += $count;
        $this->mayHaveNote = true;
        $this->write($this->step, $this->counts);
    }

    /** @param array<string, array{jobs: int, isNew: bool}> $counts */
    private function write(string $step, array $counts): void
    {
        $note = json_encode(['step' => $step, 'counts' => $counts], JSON_THROW_ON_ERROR);
        Call::make('note the batch of a step', 'kv_set', $this->key, $note, self::REMEMBER_FOR);
    }

    /**
     * If the database is away, the rest is noted again.
     *
     * @param array<string, array{jobs: int, isNew: bool}> $counts
     */
    private function takeBackAll(string $step, array $counts): void
    {
        try {
            foreach ($counts as $id => $added) {
                self::takeBack($id, $added['jobs'], $added['isNew']);
                unset($counts[$id]);
            }
        } finally {
            if ($counts !== []) {
                $this->write($step, $counts);
            }
        }
    }

    private static function takeBack(string $id, int $jobs, bool $isNew): void
    {
        $batches = app(BatchRepository::class);
        $batch = $batches->find($id);
        if ($batch === null || ($isNew && $batch->totalJobs === $jobs)) {
            $batches->delete($id);

            return;
        }

        // A batch ends, and calls its callbacks, only with a job. If its others have run, one of these counts as done.
        $isLast = $batch->totalJobs > $jobs && $batch->pendingJobs - $batch->failedJobs === $jobs;
        $batches->incrementTotalJobs($id, $isLast ? 1 - $jobs : -$jobs);
        if ($isLast) {
            rescue(static fn () => $batch->recordSuccessfulJob(''));
        }
    }
}
