<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Children\FanOut;

/**
 * Where the steps of a job are kept. Results and values are JSON. Each method may throw Suspended or StepException.
 *
 * @internal
 */
interface Journal
{
    /** The id of a job that pogod does not run. */
    public const NO_JOB = '0-0';

    /**
     * Returns the result that is kept, or else calls $work and keeps what that returns.
     *
     * @param callable(): string $work
     */
    public function step(string $name, callable $work): string;

    /** Returns only if the sleep is over. */
    public function sleep(string $name, float $seconds): void;

    /** Returns only if the wait is over: with the value of the signal, or null after the time-out. */
    public function waitFor(string $name, ?float $timeout): ?string;

    /**
     * Returns only if all children have completed.
     *
     * @return array<array-key, mixed> their decoded results
     *
     * @throws ChildrenFailed
     */
    public function all(FanOut $fan): array;

    /** Only a retry by hand changes it. */
    public function jobId(): string;

    /** @param 'step'|'sleep'|'signal' $kind */
    public function hasEnded(string $kind, string $name): bool;

    /** @return array<string, mixed> the decoded results of the finished steps, by their names */
    public function results(): array;
}
