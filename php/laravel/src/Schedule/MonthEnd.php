<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Support\Carbon;

/**
 * lastDayOfMonth() writes the length of the present month into a task's expression, and leaves no other trace.
 *
 * @internal
 */
final class MonthEnd
{
    private const DAY_FIELD = 2;
    private const LAST_DAYS = ['31', '30', '29', '28'];

    /** @return list<string> what the expression is in other months, if it can be from lastDayOfMonth() */
    public static function otherForms(string $expression): array
    {
        $fields = explode(' ', $expression);
        $lastDay = Carbon::now()->format('t'); // as Laravel, not in the task's zone
        if (($fields[self::DAY_FIELD] ?? null) !== $lastDay) {
            return [];
        }

        $withDay = static fn (string $day): string => implode(' ', array_replace($fields, [self::DAY_FIELD => $day]));

        return array_values(array_map($withDay, array_diff(self::LAST_DAYS, [$lastDay])));
    }
}
