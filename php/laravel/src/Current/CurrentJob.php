<?php

declare(strict_types=1);

namespace Pogod\Laravel\Current;

use DateInterval;
use DateTimeInterface;
use Illuminate\Contracts\Queue\Job;
use Pogod\Attempts\Report;
use Pogod\Pushes\Succession;
use Pogod\Steps;
use Pogod\Steps\Kept;

/**
 * A job that pogod has delivered, as locks, reports, steps and pushes see it. PogodJob describes its public methods.
 *
 * @internal
 */
interface CurrentJob extends Job
{
    public function getJobId(): string;

    public function group(): ?string;

    public function isRetried(): bool;

    /** @param ''|'group'|'queue' $hold */
    public function postpone(DateTimeInterface|DateInterval|int|float $seconds = 0, string $hold = ''): bool;

    /** @return array{outcome: string, reason: string}|null */
    public function previousAttempt(int $back = 1): ?array;

    public function attemptReport(): Report;

    public function succession(): Succession;

    /** Null unless the handler of a job with steps runs. */
    public function runningSteps(): ?Steps;

    /** What the job has finished, for its failed(). */
    public function keptSteps(): Kept;

    /** Whether a job with steps runs, of which an earlier attempt has finished a step, slept or waited. */
    public function isResumed(): bool;

    /** Whether the node has failed the job, which only comes for its failed(). */
    public function isNoticed(): bool;

    /** Whether the node has failed the job because its parent has timed out. That parent frees its unique lock. */
    public function isRecalled(): bool;
}
