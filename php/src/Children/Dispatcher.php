<?php

declare(strict_types=1);

namespace Pogod\Children;

use Pogod\Scopes\StepScope;

/**
 * Knows what a child is in plain PHP, or in a framework.
 *
 * @internal
 */
interface Dispatcher
{
    /** Says why something cannot be a child, as in "goes to another driver". It is asked for all before the first runs. */
    public function refusalOf(mixed $child): ?string;

    /** Makes exactly one push, which the step holds. */
    public function push(mixed $child, StepScope $step): void;

    /** Runs a child at once, without pogod, and returns its result. It throws if the child fails. */
    public function run(mixed $child): mixed;

    /** Returns the result for the decoded value that pogod has kept. */
    public function open(mixed $kept): mixed;
}
