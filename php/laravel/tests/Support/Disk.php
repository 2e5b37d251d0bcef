<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

/** The disk that has the projects of a benchmark. */
final class Disk
{
    /** Microseconds for an append of 4 KiB and its sync. */
    public static function probe(?string $dir = null): float
    {
        $dir ??= getenv('SCRATCH');
        [$file, $began] = [fopen("$dir/probe", 'w'), hrtime(true)];
        for ($i = 0; $i < 200; $i++) {
            fwrite($file, str_repeat('x', 4096));
            fdatasync($file);
        }

        return (hrtime(true) - $began) / 200e3;
    }

    /** @return list<int> the keys of the probes that are over 25% off the median */
    public static function unsteady(array $probes): array
    {
        $usual = collect($probes)->sort()->values()[intdiv(count($probes), 2)];

        return array_keys(array_filter($probes, fn (float $probe) => abs($probe / $usual - 1) > 0.25));
    }
}
