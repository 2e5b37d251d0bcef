<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Settings\Setting;

/**
 * The name of this process among remote workers, such as "pod-1:42:9f3a1c". Its end is random, because containers may
 * share both a host name and a process id.
 *
 * @internal
 */
final class WorkerName
{
    private const MOST_BYTES = 100;

    /** The end of the POGOD_WORKER_NAME that "pogod work" gives a process, as in "pod-1/work-9f3a1c2b-60s/7". */
    private const OF_SUPERVISOR = '~/work-[0-9a-f]{8}(-\d+s)?/\d+$~D';

    /** @var array<int, string> by process id, so that a forked child has its own */
    private static array $names = [];

    /**
     * POGOD_WORKER_NAME: how the name of a remote worker begins, in up to 100 bytes. The default is the host's name.
     *
     * @throws PollFailed
     */
    public static function get(): string
    {
        $pid = (int) getmypid();

        return self::$names[$pid] ??= self::beginning() . ":$pid:" . bin2hex(random_bytes(3));
    }

    public static function isOfSupervisor(): bool
    {
        return preg_match(self::OF_SUPERVISOR, Setting::variable('POGOD_WORKER_NAME')) === 1;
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
