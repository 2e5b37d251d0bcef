<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

/** The disk that has the projects of a benchmark. */
final class Disk
{
    /** Microseconds for an append of 4 KiB and its sync. */
    public static function probe(): float
    {
        [$file, $began] = [fopen(getenv('SCRATCH') . '/probe', 'w'), hrtime(true)];
        for ($i = 0; $i < 200; $i++) {
            fwrite($file, str_repeat('x', 4096));
            fdatasync($file);
        }

        return (hrtime(true) - $began) / 200e3;
    }
}
