<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * A small PHP process beside a worker. It gets lines on its input, and ends with that.
 *
 * @internal
 */
final class SecondProcess
{
    /** The shell exits at once. So the process is no child, for which a job's pcntl_wait() would wait. */
    private const DETACH = 'trap "" HUP TERM; "$@" <&3 >/dev/null &';

    /**
     * @param resource $shell it is kept, because PHP closes the pipe with it
     * @param resource $input
     */
    private function __construct(public readonly mixed $shell, public readonly mixed $input)
    {
    }

    /**
     * @param list<string> $arguments of PHP
     *
     * @return self|null null if this PHP cannot start one
     */
    public static function start(array $arguments): ?self
    {
        $isCli = PHP_SAPI === 'cli' && str_starts_with(basename(PHP_BINARY), 'php');
        if (!$isCli || !function_exists('proc_open') || !function_exists('proc_get_status')) {
            return null;
        }

        return Quietly::call(static function () use ($arguments): ?self {
            $command = ['/bin/sh', '-c', self::DETACH, 'sh', PHP_BINARY, ...$arguments];
            $shell = proc_open($command, [3 => ['pipe', 'r']], $pipes);
            while ($shell !== false && proc_get_status($shell)['running']) {
                usleep(500);
            }

            return $shell === false ? null : new self($shell, $pipes[3]);
        });
    }

    /** False if the process has ended, or if its input is full and does not block. */
    public function tell(string $line): bool
    {
        return Quietly::call(fn (): bool => fwrite($this->input, "$line\n") === strlen($line) + 1);
    }
}
