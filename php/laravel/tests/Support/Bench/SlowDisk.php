<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use Symfony\Component\Process\Process;

/** The file system of bench/slowdisk. */
final class SlowDisk
{
    /** Returns a directory in which each sync is delayed. It is unmounted when this process ends. */
    public static function mount(string $delay): string
    {
        $program = getenv('SCRATCH') . '/slowdisk';
        $build = ['scripts/env.sh', 'go', 'build', '-o', $program, './bench/slowdisk'];
        (new Process($build, dirname(__DIR__, 5), timeout: null))->mustRun();

        mkdir($behind = getenv('SCRATCH') . '/behind');
        mkdir($dir = getenv('SCRATCH') . '/slow');
        $process = proc_open([$program, $delay, $behind, $dir], [['pipe', 'r'], ['pipe', 'w']], $pipes);
        register_shutdown_function(function () use ($process, $pipes): void {
            fclose($pipes[0]);
            proc_close($process);
        });
        throw_unless(fgets($pipes[1]) === "mounted\n", 'The slow disk was not mounted.');

        return $dir;
    }
}
