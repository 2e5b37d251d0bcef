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

    /** It comes here in each round. Any other might stay busy for ever. */
    public static ?Loop $loop = null;

    /** @var resource|false|null false without a supervisor */
    private static mixed $file = null;

    private static int $count = 0;

    public static function note(bool $isBusy): void
    {
        self::$file ??= Quietly::call(self::open(...));
        if (is_resource(self::$file)) {
            self::$count = (self::$count % 1000) + 1;
            $state = self::$loop === null
                ? 0
                : ($isBusy ? self::BUSY : 0) | (self::$loop->hasOtherWork ? 0 : self::WATCHED);
            ftruncate(self::$file, (self::$count << 2) | $state);
        }
    }

    /** Only then does the supervisor see its death. It would not behind a shell's loop, or queue:listen. */
    public static function isChildOfSupervisor(): bool
    {
        $supervisor = explode(':', (string) getenv('POGOD_WORKER_PULSE'))[2] ?? null;
        $status = static fn (): string => (string) file_get_contents('/proc/self/status');

        return $supervisor !== null && str_contains(Quietly::call($status), "\nPPid:\t$supervisor\n");
    }

    /** @return resource|false */
    private static function open(): mixed
    {
        $file = Inherited::open((string) getenv('POGOD_WORKER_PULSE'));

        return $file !== false && (fstat($file)['nlink'] ?? null) === 0 ? $file : false;
    }
}
