<?php

declare(strict_types=1);

namespace Pogod\Children;

use Closure;
use Pogod\Steps\ChildOutcome;

/**
 * The children of one call, where they run at once and without pogod.
 *
 * @internal
 */
final class FakeFamily
{
    /** @var array<array-key, ChildOutcome> */
    private array $outcomes = [];

    /** The parent for which they have last run. */
    private ?string $job = null;

    private bool $timedOut = false;

    /** @param array<array-key, mixed> $children */
    public function __construct(public readonly array $children)
    {
    }

    public function timeOut(string $job): self
    {
        $this->outcomes = array_fill_keys(array_keys($this->children), new ChildOutcome('cancelled'));
        $this->job = $job;
        $this->timedOut = true;

        return $this;
    }

    /** The outcomes also count for the job that a retry has made, unless an earlier retry has renewed them. */
    public function passOn(string $former, string $job): void
    {
        $this->job = $this->job === $former ? $job : $this->job;
    }

    /**
     * Runs the children that have not completed, once for each parent.
     *
     * @param Closure|null $handler see FanOut::run()
     *
     * @return array<array-key, mixed>
     */
    public function results(FanOut $fan, string $job, ?Closure $handler = null): array
    {
        if ($this->job !== $job) {
            $this->job = $job;
            $this->timedOut = false;
            foreach ($this->children as $key => $child) {
                $earlier = $this->outcomes[$key] ?? null;
                $this->outcomes[$key] = $earlier?->isCompleted() ? $earlier : $fan->run($child, $key, $handler);
            }
        }

        return $fan->results($this->outcomes, $this->timedOut);
    }
}
