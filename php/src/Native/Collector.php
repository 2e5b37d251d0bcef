<?php

declare(strict_types=1);

namespace Pogod\Native;

use Closure;

/**
 * Gets the pushes that code within a step makes with the native functions.
 *
 * @internal
 */
final class Collector
{
    /** The option of a push that only keeps a place. */
    private const PLACE = 'pogod:place';

    /** @return list<int|array<string, mixed>> the pushes of $work, and between them the numbers of keepPlace() */
    public static function collect(Closure $work): array
    {
        if (!Extension::isOfPogod()) {
            $work();

            return [];
        }

        return array_map(static fn (mixed $push) => $push['options'][self::PLACE] ?? $push, pogo_queue_collect($work));
    }

    /** For a push that the step holds itself. */
    public static function keepPlace(int $number): void
    {
        if (Extension::isOfPogod()) {
            pogo_queue_push_with('', '', [self::PLACE => $number]);
        }
    }

    /** Whether it would get a push that is made now. Null without the extension. */
    public static function isActive(): ?bool
    {
        return Extension::isOfPogod() ? pogo_queue_collecting() : null;
    }

    public static function bypass(callable $work): mixed
    {
        return Extension::isOfPogod() ? pogo_queue_uncollected($work) : $work();
    }
}
