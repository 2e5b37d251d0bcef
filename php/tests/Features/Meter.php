<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;
use Pogod\Laravel\Tests\Support\Bench\Processes;
use RuntimeException;

/**
 * Makes a row's figure, as a value and its unit. Processor time is that of this process and all below it, which are
 * the commands, the servers and their workers.
 */
final class Meter
{
    /** A node writes its data file 100 ms after a change, or later. */
    private const COMMIT_MICROSECONDS = 120_000;

    /** Servers are quiet if they use less than a twentieth of such a moment. */
    private const MOMENT_MICROSECONDS = 20_000;

    private const PATIENCE_SECONDS = 60;

    public static bool $waitsForQuiet = false;

    /** The processor time that this process has spent on waiting. */
    private static float $waited = 0;

    /**
     * @param Closure $check gets the result of $work, and returns true if the work was done
     * @param float   $per   the things that it works on; the figure is for one
     */
    public static function processor(Closure $work, Closure $check, float $per = 1): array
    {
        self::awaitQuiet();
        $before = self::others() + self::own();
        $result = $work();
        $own = self::own();
        self::awaitQuiet();
        $used = self::others() + $own - $before;

        self::check($check, $result);

        return [$used / $per, 'processor'];
    }

    /** The same for each call of a loop. The first loads the classes, and does not count. */
    public static function loop(int $calls, Closure $call, Closure $check, float $per = 1): array
    {
        $call(0);
        $rest = function () use ($calls, $call): mixed {
            for ($i = 1; $i < $calls; $i++) {
                $result = $call($i);
            }

            return $result;
        };

        return self::processor($rest, $check, ($calls - 1) * $per);
    }

    public static function clock(Closure $work, Closure $check): array
    {
        $began = hrtime(true);
        $result = $work();
        $took = (hrtime(true) - $began) / 1e9;

        self::check($check, $result);

        return [$took, 'clock'];
    }

    /** Waits until the condition holds. What the asking costs this process is no part of a figure. */
    public static function await(Closure $condition, int $seconds = self::PATIENCE_SECONDS): bool
    {
        [$before, $deadline] = [self::own(), time() + $seconds];
        while (!($holds = $condition() === true) && time() < $deadline) {
            usleep(3000);
        }
        self::$waited += self::own() - $before;

        return $holds;
    }

    /** It may take a moment, because a follower can be behind, and a job ends before its ack. */
    public static function check(Closure $check, mixed $result = null): void
    {
        if (!self::await(fn (): mixed => $check($result), 10)) {
            throw new RuntimeException('Its work was not done. It gave: ' . substr(print_r($result, true), 0, 500));
        }
    }

    /** So a row pays for what the servers do after their answer, and not for the row before it. */
    private static function awaitQuiet(): void
    {
        if (!self::$waitsForQuiet) {
            return;
        }

        usleep(self::COMMIT_MICROSECONDS - self::MOMENT_MICROSECONDS);
        for ($now = self::others(), $moments = 0; $moments < 100; $moments++) {
            usleep(self::MOMENT_MICROSECONDS);
            [$before, $now] = [$now, self::others()];
            if ($now - $before < self::MOMENT_MICROSECONDS / 20e6) {
                return;
            }
        }
    }

    /** With the children that have ended. */
    private static function own(): float
    {
        $seconds = fn (array $used): float => $used['ru_utime.tv_sec'] + $used['ru_stime.tv_sec']
            + ($used['ru_utime.tv_usec'] + $used['ru_stime.tv_usec']) / 1e6;

        return $seconds(getrusage()) + $seconds(getrusage(1)) - self::$waited;
    }

    private static function others(): float
    {
        return (new Processes(Processes::below([getmypid()])))->exactSeconds();
    }
}
