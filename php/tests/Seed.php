<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Random\Engine\Mt19937;
use Random\Randomizer;
use UnexpectedValueException;

/** The seed of random tests. It is 1, so that a commit always meets the same cases, unless POGOD_SEED gives another. */
final class Seed
{
    public static function ofRun(): int
    {
        $given = (string) getenv('POGOD_SEED');
        if ($given === '') {
            return 1;
        }

        return ctype_digit($given) ? (int) $given : throw new UnexpectedValueException('POGOD_SEED must be a number');
    }

    /** Each call begins the same numbers again, so a test gets them whichever tests have run before it. */
    public static function randomizer(): Randomizer
    {
        return new Randomizer(new Mt19937(self::ofRun()));
    }
}
