<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Finds the node's socket, by the rule of pogo.so.
 *
 * @internal
 */
final class Socket
{
    private const OF_MACHINE = '/run/pogod/pogod.sock';

    /** The mode of a directory such as /tmp: sticky, and writable by all. */
    private const SHARED = 0o1002;

    /** What the last search from the working directory found. It counts if a script then leaves its application. */
    private static ?string $found = null;

    /** @param string|null $directory where to look first for .pogod; null: the working directory */
    public static function find(?string $directory): string
    {
        $named = get_cfg_var('pogo.socket') ?: getenv('POGOD_SOCKET');
        if ($named) {
            return $named;
        }

        if ($directory !== null && !str_starts_with($directory, '/')) {
            $directory = getcwd() . "/$directory";
        }
        $data = $directory === null ? self::ofScript() : self::nearest($directory, $directory);

        // The directory decides, not its socket: the jobs of a node that has stopped must not go to the machine's.
        return $data === null ? self::OF_MACHINE : "$data/pogod.sock";
    }

    private static function ofScript(): ?string
    {
        $working = (string) getcwd();
        $script = empty($_SERVER['SCRIPT_FILENAME']) ? $working : dirname(get_included_files()[0]);

        return self::$found = self::nearest($working, $working) ?? self::nearest($script, $working) ?? self::$found;
    }

    /** Anyone could put a .pogod into a directory such as /tmp, so only $own may be one of those. */
    private static function nearest(string $directory, string $own): ?string
    {
        clearstatcache();
        for ($below = ''; $directory !== $below; [$below, $directory] = [$directory, dirname($directory)]) {
            $data = rtrim($directory, '/') . '/.pogod';
            if (@is_dir($data) && ($directory === $own || (fileperms($directory) & self::SHARED) !== self::SHARED)) {
                return $data;
            }
        }

        return null;
    }
}
