<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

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

    /** @param bool $isNew the step has made the batch */
    public function __construct(public readonly string $id, public readonly string $batch, public readonly bool $isNew)
    {
    }

    public static function begin(string $batch, bool $isNew): self
    {
        $own = self::batches()->store((new PendingBatch(app(), collect()))->name(self::NAME));

        return new self($own->id, $batch, $isNew);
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

    /** For a step that is not kept. */
    public function takeBack(): void
    {
        self::batches()->transaction(function (): void {
            $this->add(0); // locks its row against another attempt
            $jobs = self::batches()->find($this->id)?->totalJobs;
            $this->delete();
            if ($jobs) {
                $this->subtract($jobs);
            }
        });
    }

    /** A batch ends, and calls its callbacks, only with a job. If its others have run, one of these counts as done. */
    private function subtract(int $jobs): void
    {
        $batches = self::batches();
        $batches->incrementTotalJobs($this->batch, 1 - $jobs);
        $batch = $batches->find($this->batch);

        match (true) {
            $batch === null, $this->isNew && $batch->totalJobs === 1 => $batches->delete($this->batch),
            $batch->totalJobs > 1 && $batch->pendingJobs - $batch->failedJobs === 1 => $batch->recordSuccessfulJob(''),
            default => $batches->incrementTotalJobs($this->batch, -1),
        };
    }

    private static function batches(): BatchRepository
    {
        return app(BatchRepository::class);
    }
}
