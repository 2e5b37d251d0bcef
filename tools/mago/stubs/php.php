<?php

// PHP's functions that Mago declares wrongly, or too widely to be of use. Only Mago reads this.

declare(strict_types=1);

/** @return ($strict is true ? string|false : string) */
function base64_decode(string $string, bool $strict = false): string|false
{
}

/** @return (callable(mixed...): mixed)|int */
function pcntl_signal_get_handler(int $signal): callable|int
{
}

/**
 * @param list<int> $signals
 * @param list<int>|null $old_signals
 * @param-out list<int> $old_signals
 */
function pcntl_sigprocmask(int $mode, array $signals, ?array &$old_signals = null): bool
{
}

/**
 * @param list<string>|string $command
 * @param array<int, mixed> $descriptor_spec
 * @param array<string, string>|null $env_vars
 * @param array<string, bool>|null $options
 * @param-out array<int, resource> $pipes
 * @return resource|false
 */
function proc_open(
    array|string $command,
    array $descriptor_spec,
    mixed &$pipes,
    ?string $cwd = null,
    ?array $env_vars = null,
    ?array $options = null,
): mixed {
}

/**
 * @param array<mixed>|null $read
 * @param array<mixed>|null $write
 * @param array<mixed>|null $except
 */
function stream_select(
    ?array &$read,
    ?array &$write,
    ?array &$except,
    ?int $seconds,
    ?int $microseconds = null,
): int|false {
}

/** @return array{seconds: int, nanoseconds: int}|bool */
function time_nanosleep(int $seconds, int $nanoseconds): array|bool
{
}

// With a sound pattern and a text of usual length, the next three fail only under the modifier /u.

/**
 * @template K of array-key
 * @param array<K, string> $array
 * @return array<K, string>
 */
function preg_grep(string $pattern, array $array, int $flags = 0): array|false
{
}

/**
 * @param array<string>|string $pattern
 * @param array<string>|string $replacement
 * @param array<string>|string $subject
 * @return ($subject is string ? string : array<string>)
 */
function preg_replace(
    array|string $pattern,
    array|string $replacement,
    array|string $subject,
    int $limit = -1,
    ?int &$count = null,
): array|string|null {
}

/** @return list<string> */
function preg_split(string $pattern, string $subject, int $limit = -1, int $flags = 0): array|false
{
}
