<?php

declare(strict_types=1);

namespace Pogod\Steps;

use RuntimeException;

/**
 * Not all children of all() have completed. Unless the handler catches it, the job fails at once. A retry by hand then
 * runs only those children again.
 */
final class ChildrenFailed extends RuntimeException
{
    /**
     * @param array<array-key, ChildOutcome> $outcomes of all children, by their keys
     * @param bool                           $timedOut the time-out has cancelled those that had not ended
     */
    public function __construct(
        public readonly string $step,
        public readonly array $outcomes,
        public readonly bool $timedOut = false,
    ) {
        $failures = $this->failures();
        $failed = array_filter($failures, static fn (ChildOutcome $child): bool => $child->error !== null);
        $key = array_key_first($failed ?: $failures);
        // The key is that of a child with an error.
        // @mago-expect analysis:possibly-null-argument,possibly-null-array-index
        $example = $failed ? 'has failed: ' . explode("\n", $failed[$key]->error)[0] : 'was cancelled.';

        parent::__construct(
            "children \"$step\": " . count($failures) . ' of ' . count($outcomes) . ' have not completed'
            . ($timedOut ? ' in time' : '') . ". Child \"$key\" $example",
        );
    }

    /** @return array<array-key, mixed> the results of the children that have completed, by their keys */
    public function results(): array
    {
        $completed = array_diff_key($this->outcomes, $this->failures());

        return array_map(static fn (ChildOutcome $child): mixed => $child->result, $completed);
    }

    /** @return array<array-key, ChildOutcome> the other children */
    public function failures(): array
    {
        return array_filter($this->outcomes, static fn (ChildOutcome $child): bool => !$child->isCompleted());
    }
}
