<?php

declare(strict_types=1);

namespace Pogod\Symfony\Logs;

use Pogod\Settings\Parse;
use Pogod\Symfony\Reports\HandlerReport;
use Throwable;

/**
 * Adds what a handler logs to the output of its job. Levels are those of PSR-3.
 *
 * @internal
 */
final class JobLog
{
    public const LEVELS = Parse::LOG_LEVELS;

    /** @var list<string> */
    private readonly array $levels;

    /** @param mixed $lowest the setting. An environment variable that names no level turns the log off. */
    public function __construct(mixed $lowest)
    {
        $place = array_search(Parse::logLevel($lowest), self::LEVELS, true);
        $this->levels = $place === false ? [] : array_slice(self::LEVELS, $place);

        // @mago-expect analysis:unused-statement a signal's handler logs too, and must not meet this class half loaded
        class_exists(HandlerReport::class);
    }

    /** Below a warning, the framework's own records would push those of the handler out. */
    public static function isRoutine(string $level): bool
    {
        return in_array($level, ['debug', 'info', 'notice'], true);
    }

    /** Whether what PHP prints is in the job's output already. That is so in a [[worker]]. */
    public static function hasPrinted(): bool
    {
        return PHP_SAPI === 'frankenphp';
    }

    /** Is hasPrinted() for error_log(). */
    public static function hasErrorLog(): bool
    {
        return self::hasPrinted() && !ini_get('error_log');
    }

    public function takes(string $level): bool
    {
        return in_array($level, $this->levels, true) && HandlerReport::currentLog() !== null;
    }

    /** @param array<mixed> $context */
    public function add(string $level, mixed $message, array $context): void
    {
        try {
            HandlerReport::currentLog()?->log(Line::of($level, (string) $message, $context));
        } catch (Throwable) {
            // A line must not fail its job.
        }
    }
}
