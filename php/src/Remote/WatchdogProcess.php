<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * The other side of AlarmWatchdog. It runs without an autoloader, a php.ini and extensions, and ends with its input.
 *
 * @internal
 */
final class WatchdogProcess
{
    /** Seconds from the alarm to the first signal. */
    private const FIRST_PAUSE = 1.5;

    /** Seconds of one wait. Some systems refuse a long one. */
    private const LONGEST_WAIT = 600.0;

    /** Microseconds in which lines gather. To wake this process for each would cost a tenth of an empty job. */
    private const NAP = 20_000;

    /** Each line of the input has the time of the worker's alarm by now(), or 0 for none. */
    public static function run(int $worker): void
    {
        $signalAt = INF;
        $pause = self::FIRST_PAUSE;
        stream_set_blocking(STDIN, false);

        while (!feof(STDIN)) {
            if (self::awaitInput($signalAt)) {
                usleep(self::NAP);
                $dueAt = (float) self::lastLine();
                $pause = self::FIRST_PAUSE;
                $signalAt = $dueAt > 0 ? $dueAt + $pause : INF;
            } elseif (self::now() >= $signalAt) {
                exec("kill -s URG $worker 2>/dev/null");

                // PHP begins the time-out of a read anew at each signal. At a steady pace, it would never come.
                $pause *= 2;
                $signalAt = self::now() + $pause;
            }
        }
    }

    private static function lastLine(): string
    {
        $lines = explode("\n", rtrim((string) stream_get_contents(STDIN)));

        return end($lines);
    }

    public static function awaitInput(float $until): bool
    {
        $seconds = max(0.0, min($until - self::now(), self::LONGEST_WAIT));
        $streams = [STDIN];
        $none = null;

        return stream_select($streams, $none, $none, 0, (int) ceil($seconds * 1e6)) === 1;
    }

    private static function now(): float
    {
        return hrtime(true) / 1e9;
    }
}
