<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Answers\Clock;

/**
 * The alarm that ends a remote job at its time-out: a framework's, or the one of watch(). Without pcntl there is none.
 *
 * @internal
 */
final class Alarm
{
    private const NEEDS = [
        'pcntl_alarm', 'pcntl_async_signals', 'pcntl_signal', 'pcntl_signal_dispatch', 'pcntl_signal_get_handler',
        'pcntl_sigprocmask',
    ];

    /** Seconds from which a call is a pause. A shorter one counts against the job's time, as on a node. */
    private const PAUSE = 1.0;

    /** A job may stop its framework's alarm, which then looks lost. It gets so many seconds of its lease's grace. */
    private const SLACK_OF_FOREIGN = 10;

    private static ?bool $isAvailable = null;
    private static bool $hasWarned = false;

    /** Of watch(), while that runs. */
    private static ?Deadline $deadline = null;

    /** @var callable|int the handler from before watch() */
    private static mixed $former = 0;

    /** From the first call of watch() or guardForeign() that has an alarm. */
    private static ?AlarmWatchdog $watchdog = null;

    public static function isAvailable(): bool
    {
        return self::$isAvailable ??= array_filter(self::NEEDS, function_exists(...)) === self::NEEDS;
    }

    /** What to log at the start of a worker that has neither pcntl nor a supervisor. It is returned once. */
    public static function warning(): ?string
    {
        if (self::isAvailable() || self::$hasWarned || WorkerName::isOfSupervisor()) {
            return null;
        }
        self::$hasWarned = true;

        return 'This PHP lacks the extension pcntl. So a job is not stopped at its time-out, and may then run twice at '
            . 'once, and SIGTERM does not stop the worker gracefully. Run it under "pogod work", or add the extension. '
            . 'In Docker: docker-php-ext-install pcntl';
    }

    /** Takes SIGALRM until cancel(). 0 seconds are no limit. */
    public static function watch(float $seconds, Closure $onTimeOut): void
    {
        self::cancel();
        if (!self::isAvailable() || $seconds <= 0) {
            return;
        }

        self::$watchdog ??= new AlarmWatchdog();
        self::$former = pcntl_signal_get_handler(SIGALRM);
        self::$deadline = new Deadline($seconds);
        pcntl_async_signals(true);
        pcntl_signal(SIGALRM, static function () use ($onTimeOut): void {
            $left = self::$deadline?->left();
            if ($left > 0) {
                // @mago-expect analysis:possibly-null-argument null is not above 0
                self::set((int) ceil($left));
            } elseif ($left !== null) {
                $onTimeOut();
            }
        }, false);
        self::set((int) ceil($seconds));
    }

    /** Runs a job for which a framework may just have set its alarm, and sees to it that this is not lost. */
    public static function guardForeign(Closure $job): void
    {
        $seconds = self::isAvailable() ? pcntl_alarm(0) : 0;
        if ($seconds > 0) {
            self::$watchdog ??= new AlarmWatchdog();
            self::set($seconds);
        }

        try {
            $job();
        } finally {
            self::$watchdog?->follow(0);
        }
    }

    /** Leaves the job of watch() at least so many seconds from now on. */
    public static function allow(float $seconds): void
    {
        if (self::$deadline !== null && self::$deadline->left() < $seconds) {
            self::$deadline->allow($seconds);
            self::set((int) ceil($seconds));
        }
    }

    /**
     * Is allow() for the alarm of a framework, if the job's lease can be made as long.
     *
     * @param Closure(int): bool $touch asks the node for those seconds
     */
    public static function extendForeign(int $seconds, Closure $touch): bool
    {
        if (!$touch($seconds)) {
            return false;
        }
        if (!self::isAvailable()) {
            return true;
        }

        $left = pcntl_alarm(0);
        self::set($left > 0 ? max($left, $seconds) : 0);

        // Reading the alarm rounds it, so it could otherwise drift past the end of the lease.
        return $left <= $seconds || $touch($left);
    }

    public static function cancel(): void
    {
        if (self::$deadline !== null) {
            self::$deadline = null;
            self::set(0);
            pcntl_signal(SIGALRM, self::$former);
        }
    }

    /**
     * No alarm rings during the call. After a pause, it rings that much later.
     *
     * The signal is blocked, and the alarm is left alone. It can only be read and set in whole seconds, so a job with
     * many quick steps would never time out.
     *
     * @template T
     *
     * @param Closure(): T                 $call
     * @param (Closure(float): float)|null $afterPause gets the seconds of the pause, and returns those that the job has
     *                                                 left. With none, the alarm rings as it was set.
     *
     * @return T
     */
    public static function suspendDuring(Closure $call, ?Closure $afterPause = null): mixed
    {
        $hasBlocked = self::block();
        $start = Clock::now();
        $untilAlarm = 0;

        try {
            $result = $call();
            $pause = Clock::now() - $start;
            if ($pause < self::PAUSE) {
                return $result;
            }

            $left = $afterPause === null ? INF : $afterPause($pause);
            if ($hasBlocked && $left > 0) {
                $untilAlarm = (int) min(self::stopAfter(Clock::now() - $start), ceil($left));
            }

            return $result;
        } finally {
            if ($untilAlarm > 0) {
                self::$deadline?->allow($untilAlarm);
                self::set($untilAlarm);
            }
            if ($hasBlocked) {
                pcntl_sigprocmask(SIG_UNBLOCK, [SIGALRM, SIGURG]);
            }
        }
    }

    /** PHP blocks all signals while it calls a handler. */
    public static function isInSignalHandler(): bool
    {
        if (!self::isAvailable()) {
            return false;
        }

        pcntl_sigprocmask(SIG_BLOCK, [SIGTERM], $before); // the mask cannot be read without a change
        if (in_array(SIGTERM, $before, true)) {
            return true;
        }
        pcntl_sigprocmask(SIG_UNBLOCK, [SIGTERM]);

        return false;
    }

    /** 0 seconds stop it. */
    private static function set(int $seconds): void
    {
        pcntl_alarm($seconds);
        $isForeign = $seconds > 0 && self::$deadline === null;
        self::$watchdog?->follow($isForeign ? $seconds + self::SLACK_OF_FOREIGN : $seconds);
    }

    /** Blocks the alarm and its watchdog. False if there is nothing to undo, as within a signal handler. */
    private static function block(): bool
    {
        return self::isAvailable()
            && pcntl_sigprocmask(SIG_BLOCK, [SIGALRM, SIGURG], $before)
            && !in_array(SIGALRM, $before, true);
    }

    /** Stops the alarm, and returns the seconds that it had left before the pause, at most. 0: none was set. */
    private static function stopAfter(float $pause): int
    {
        $left = pcntl_alarm(0);

        $hasRung = false;
        $handler = pcntl_signal_get_handler(SIGALRM);
        pcntl_signal(SIGALRM, static function () use (&$hasRung): void {
            $hasRung = true;
        });
        try {
            pcntl_sigprocmask(SIG_UNBLOCK, [SIGALRM]);
            pcntl_signal_dispatch();
        } finally {
            pcntl_signal(SIGALRM, $handler);
        }

        return $left > 0 || $hasRung ? $left + (int) ceil($pause) : 0;
    }
}
