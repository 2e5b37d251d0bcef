<?php

declare(strict_types=1);

namespace Pogod\Remote;

/**
 * Tells "pogod work" that this process goes on, and whether it is in a job. server/work/pulse.go is the other side.
 *
 * @internal
 */
final class Pulse
{
    private const BUSY = 1;
    private const WATCHED = 2;

    /** Its loop comes here in each round, and takes only pogod's jobs. So silence outside a job is a hang. */
    public static bool $isWatched = false;

    /** @var resource|false|null false without a supervisor */
    private static mixed $file = null;

    private static int $count = 0;

    public static function note(bool $isBusy): void
    {
        self::$file ??= Quietly::call(self::open(...));
        if (is_resource(self::$file)) {
            self::$count = (self::$count % 1000) + 1;
            $state = ($isBusy ? self::BUSY : 0) | (self::$isWatched ? self::WATCHED : 0);
            ftruncate(self::$file, (self::$count << 2) | $state);
        }
    }

    /** @return resource|false */
    private static function open(): mixed
    {
        if (preg_match('/^(\d+):(\d+)$/D', (string) getenv('POGOD_WORKER_PULSE'), $said) !== 1) {
            return false;
        }

        $file = fopen("php://fd/$said[1]", 'r+');
        $stat = $file === false ? false : fstat($file);

        return $stat !== false && $stat['nlink'] === 0 && $stat['ino'] === (int) $said[2] ? $file : false;
    }
}
