<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Illuminate\Bus\Batch;
use Illuminate\Bus\BatchRepository;
use Illuminate\Bus\PendingBatch;

/**
 * How many jobs an unfinished step has added to a batch.
 *
 * The number is stored as a batch of its own, so that it changes in one transaction with Laravel's count. Wherever a
 * crash comes, those jobs are then taken off the batch exactly once.
 *
 * @internal
 */
final class BatchTally
{
    private const NAME = 'pogod: the jobs of an unfinished step';

    /**
     * @param bool     $isNew     the step has made the batch
     * @param int|null $endedWith the batch's total before the step, if all those jobs had ended
     */
    public function __construct(
        public readonly string $id,
        public readonly string $batch,
        public readonly bool $isNew,
        public readonly ?int $endedWith,
    ) {
    }

    /** @param int $jobs how many the batch has just counted */
    public static function begin(string $id, int $jobs, bool $isNew): self
    {
        $batch = self::batches()->find($id);
        $endedWith = $batch && self::awaited($batch) === $jobs ? $batch->totalJobs - $jobs : null;
        $own = self::batches()->store((new PendingBatch(app(), collect()))->name(self::NAME));

        return new self($own->id, $id, $isNew, $endedWith);
    }

    /** False after the rollback of the transaction that has begun it. */
    public function exists(): bool
    {
        return self::batches()->find($this->id) !== null;
    }

    public function add(int $jobs): void
    {
        self::batches()->incrementTotalJobs($this->id, $jobs);
    }

    /** For a step that is kept. */
    public function delete(): void
    {
        self::batches()->delete($this->id);
    }

    /** For a step that is not kept. The batch's callbacks run after the transaction, which an error would undo. */
    public function takeBack(): void
    {
        $ending = self::batches()->transaction($this->subtract(...));
        $ending?->recordSuccessfulJob('');
        $this->delete();
    }

    /**
     * A batch ends, and calls its callbacks, only with a job. So if its others have run, one job stays counted.
     *
     * @return Batch|null the batch, if that job is yet to be recorded as done
     */
    private function subtract(): ?Batch
    {
        $batches = self::batches();
        $this->add(0); // locks its row against another attempt
        $jobs = $batches->find($this->id)?->totalJobs;
        $batch = $batches->find($this->batch);

        // If it waits for fewer, an earlier attempt has died just after the batch had ended.
        if (!$jobs || $batch === null || self::awaited($batch) < $jobs) {
            return null;
        }

        $this->remove($jobs);
        $batch = $batches->find($this->batch);
        // It was found above, and has not ended.
        // @mago-expect analysis:possibly-null-property-access(2),possibly-null-argument(2)
        if ($this->isNew && $batch->totalJobs === 0) {
            $batches->delete($this->batch);
        } elseif ($batch->totalJobs === $this->endedWith) {
            $this->finishAgain($batch);
        } elseif (self::awaited($batch) === 0) {
            $this->remove(-1);

            return $batch;
        }

        return null;
    }

    private function remove(int $jobs): void
    {
        $this->add(-$jobs);
        self::batches()->incrementTotalJobs($this->batch, -$jobs);
    }

    /** Its callbacks have run already. Laravel has only cleared the time of its end. */
    private function finishAgain(Batch $batch): void
    {
        if ($batch->cancelled() || ($batch->totalJobs > 0 && $batch->pendingJobs === 0)) {
            self::batches()->markAsFinished($this->batch);
        }
    }

    /** The jobs that have not ended. Laravel's count of failed jobs does not fall when a retry succeeds. */
    private static function awaited(Batch $batch): int
    {
        return $batch->pendingJobs - count($batch->failedJobIds);
    }

    private static function batches(): BatchRepository
    {
        return app(BatchRepository::class);
    }
}
