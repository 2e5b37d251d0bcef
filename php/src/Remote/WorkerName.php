<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Http\Setting;

/**
 * The name of this process among remote workers, such as "pod-1:42:9f3a1c". Its end is random, because containers may
 * share both a host name and a process id.
 *
 * @internal
 */
final class WorkerName
{
    private const MOST_BYTES = 100;

    /** @var array<int, string> by process id, so that a forked child has its own */
    private static array $names = [];

    /** @throws PollFailed */
    public static function get(): string
    {
        $pid = (int) getmypid();

        return self::$names[$pid] ??= self::beginning() . ":$pid:" . bin2hex(random_bytes(3));
    }

    private static function beginning(): string
    {
        $name = Setting::of(null, 'POGOD_WORKER_NAME');
        if ($name === null) {
            return substr(preg_replace('/[^ -~]/', '?', gethostname() ?: 'php'), 0, self::MOST_BYTES);
        }

        if (strlen($name) > self::MOST_BYTES || preg_match('/^\P{Cc}+$/Du', $name) !== 1) {
            $rule = 'must be at most ' . self::MOST_BYTES . ' bytes of UTF-8, without control characters';

            throw new PollFailed("POGOD_WORKER_NAME $rule", isPermanent: true);
        }

        return $name;
    }
}
