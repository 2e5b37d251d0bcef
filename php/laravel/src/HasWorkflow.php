<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Closure;
use DateInterval;
use DateTimeInterface;
use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\Steps\Handler;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;
use Throwable;

/** All that HasSteps has, with child jobs, and with steps that have their own tries. */
trait HasWorkflow
{
    use HasSteps;

    /**
     * Dispatches child jobs, once, and returns their results by their keys. Until all have ended, the job waits as in
     * sleep().
     *
     * @param iterable<ShouldQueue>|Closure(): iterable<ShouldQueue> $children up to 1,000; a closure is called only
     *                                                                         to dispatch them
     *
     * @return array<array-key, mixed> what each has given to Reports::result(), or null
     *
     * @throws ChildrenFailed if one has failed or was cancelled, or after the time-out, which cancels the rest
     * @throws StepException  if they are refused; then none was dispatched
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout = null,
    ): array {
        return Handler::of($this)->all($name, $children, $timeout);
    }

    /**
     * Runs a step that has tries of its own. An exception of $work is reported, and the job sleeps for the back-off.
     * That counts towards neither $tries nor $maxExceptions of the job.
     *
     * @param callable(): mixed                $work
     * @param int                              $tries   1 to 100
     * @param int|float|list<int|float>        $backoff seconds before the 2nd, 3rd, ... try; the last repeats
     * @param (callable(Throwable): bool)|null $when    an exception for which it is false leaves as it does step()
     *
     * @throws StepFailed after the last try
     */
    public function tryStep(
        string $name,
        callable $work,
        int $tries = 3,
        int|float|array $backoff = 0,
        ?callable $when = null,
    ): mixed {
        return Handler::of($this)->tryStep($name, $work, $tries, $backoff, $when);
    }
}
