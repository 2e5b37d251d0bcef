<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Scopes\BlockScope;

/** What Laravel's queue has no method for. */
final class Pogod
{
    /**
     * Calls `$work`, and returns its result. The jobs that it dispatches to pogod are pushed at its end, in one commit
     * for each 1,000. It is no transaction: they are pushed also if `$work` throws, or if another of them is refused.
     *
     * @template T
     *
     * @param callable(): T $work
     *
     * @return T
     *
     * @throws \Pogod\PushesFailed if some pushes were not accepted
     */
    public static function together(callable $work): mixed
    {
        return BlockScope::run($work);
    }
}
