<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

/**
 * Finds dates and times in a command. Other numbers, such as a tenant's, tell tasks apart.
 *
 * What is left goes into a task's key. So a form that is known must always leave the same.
 *
 * @internal
 */
final class Dates
{
    private const PATTERN = <<<'REGEX'
        ~(?(DEFINE)
            (?<month> \d\d? | (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]* )
            (?<hour>  [01]?\d | 2[0-3] )
            (?<time>  (?&hour) [-_.h]? [0-5]\d (?: [-_.m]? [0-5]\d (?: [-_.]\d{3,6} )? )? (?: [ap]m | [AP]M )? )
        )
        (?:
              (?<!\d) 20\d\d [-_./] (?&month) [-_./] \d\d? (?!\d)       # 2030_01_31
            | (?<!\d) (?&month) [-_./] (?&month) [-_./] 20\d\d (?!\d)   # 31.01.2030, Jan-31-2030
            | \d{4}-\d\d (?:-\d\d)?                                     # 2030-01
            | \d{8,} (?:\.\d+)?                                         # 20300131, a timestamp
            | (?<!\d) \d\d-\d\d-\d\d (?!\d)                             # 30-01-31, 23-59-59
        )
        (?: (?!\ +\d+(?:\s|$))                                          # not an argument of its own
            (?: [-_.T\ ]{1,2} (?&time) | [-_T] (?&hour) ) (?![\d:]) )?  # and then _23-59-59, -2359 or T23
        | \d\d (?::\d\d){1,2} (?:\.\d+)?                                # 23:59:59.123
        ~x
        REGEX;

    public static function remove(string $command): string
    {
        return preg_replace(self::PATTERN, '', $command) ?? $command;
    }
}
