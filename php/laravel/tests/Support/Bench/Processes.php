<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

/** What some processes use, as /proc tells it. */
final class Processes
{
    private const TICKS_A_SECOND = 100;

    /** @param list<int> $pids */
    public function __construct(private readonly array $pids)
    {
    }

    /** @return list<int> the children of the processes, their children, and so on */
    public static function below(array $pids): array
    {
        $children = self::children($pids);

        return $children === [] ? [] : [...$children, ...self::below($children)];
    }

    /** @return list<int> the children of the process that run the same PHP as this one */
    public static function phpChildren(int $parent): array
    {
        $isPhp = fn (int $pid): bool => @readlink("/proc/$pid/exe") === readlink('/proc/self/exe');

        return array_values(array_filter(self::children([$parent]), $isPhp));
    }

    /** Processor time so far, the kernel's included. */
    public function seconds(): float
    {
        return collect($this->pids)->sum(function (int $pid) {
            [12 => $user, 13 => $system] = explode(' ', strrchr(self::read($pid, 'stat'), ')'));

            return ($user + $system) / self::TICKS_A_SECOND;
        });
    }

    /** The same to the nanosecond, but without the threads and processes that have ended. */
    public function exactSeconds(): float
    {
        $threads = collect($this->pids)->flatMap(fn (int $pid) => glob("/proc/$pid/task/*/schedstat"));

        return $threads->sum(fn (string $file) => (int) @file_get_contents($file)) / 1e9;
    }

    /** queue:work begins to handle SIGCONT when it enters its loop. */
    public function areInLaravelsLoop(): bool
    {
        return collect($this->pids)->every(function (int $pid) {
            preg_match('/^SigCgt:\s+\w*(\w{8})$/m', self::read($pid, 'status'), $caught);

            return hexdec($caught[1]) & 1 << (SIGCONT - 1);
        });
    }

    /** The proportional set size. */
    public function megabytes(): float
    {
        return collect($this->pids)->sum(function (int $pid) {
            preg_match('/^Pss: +(\d+)/m', self::read($pid, 'smaps_rollup'), $pss);

            return $pss[1] / 1024;
        });
    }

    /** @return list<int> */
    private static function children(array $pids): array
    {
        $lists = collect($pids)->flatMap(fn (int $pid) => glob("/proc/$pid/task/*/children"));
        $text = $lists->map(fn (string $file) => @file_get_contents($file))->join(' ');

        return array_values(array_filter(array_map(intval(...), explode(' ', $text))));
    }

    private static function read(int $pid, string $file): string
    {
        return throw_unless(@file_get_contents("/proc/$pid/$file"), "Process $pid has ended during the measurement.");
    }
}
