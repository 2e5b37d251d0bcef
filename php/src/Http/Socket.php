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

    /** The data directories of a project, in the order in which the node chooses one. */
    private const DATA = ['storage/.pogod', '.pogod'];

    /** The mode of a directory such as /tmp: sticky, and writable by all. */
    private const SHARED = 0o1002;

    /** The socket that the last search from the working directory found. A script that leaves it keeps that. */
    private static ?string $found = null;

    /**
     * POGOD_SOCKET: the path of the node's socket, if you have changed `[node] socket`. PHP's setting `pogo.socket`
     * goes before it.
     *
     * @param string|null $directory the application's; null: that of the script, or the working directory
     *
     * @throws Unsent if the application has an instance, and a setting names another node
     */
    public static function find(?string $directory): string
    {
        return self::findAmong(new Instances(), $directory);
    }

    /** @throws Unsent */
    public static function findAmong(Instances $instances, ?string $directory): string
    {
        if ($directory !== null && !str_starts_with($directory, '/')) {
            $directory = getcwd() . "/$directory";
        }

        // Only pogo.so learns the setting of a pool of php-fpm.
        $named = ini_get('pogo.socket') ?: get_cfg_var('pogo.socket') ?: getenv('POGOD_SOCKET');
        $own = $directory === null ? self::instanceOfScript($instances) : $instances->socketAt($directory);
        // The setting is a text.
        // @mago-expect analysis:possibly-invalid-argument,array-to-string-conversion,invalid-return-statement
        if ($own !== null && $named && $named !== $own && @realpath($named) !== (@realpath($own) ?: $own)) {
            throw new Unsent(
                "no node is reachable: this application has its own node at $own, "
                    . "but pogo.socket or POGOD_SOCKET names $named: remove that setting",
                Unsent::BAD_SETTING,
            );
        }

        return $own ?? ($named ?: self::ofProject($directory) ?? $instances->socketOfUser() ?? self::OF_MACHINE);
    }

    private static function instanceOfScript(Instances $instances): ?string
    {
        $ofScript = empty($_SERVER['SCRIPT_FILENAME']) ? null : $instances->socketAt(get_included_files()[0]);
        $socket = $ofScript ?? $instances->socketAt((string) getcwd());
        self::$found = $socket ?? self::$found;

        return $socket;
    }

    private static function ofProject(?string $directory): ?string
    {
        return $directory === null ? self::ofScript() : self::nearest($directory, $directory);
    }

    private static function ofScript(): ?string
    {
        $working = (string) getcwd();
        $script = empty($_SERVER['SCRIPT_FILENAME']) ? $working : dirname(get_included_files()[0]);

        return self::$found = self::nearest($working, $working) ?? self::nearest($script, $working) ?? self::$found;
    }

    /**
     * The socket in the nearest data directory. Anyone could put one into a directory such as /tmp, so only $own may be
     * one of those.
     */
    private static function nearest(string $directory, string $own): ?string
    {
        clearstatcache();
        for ($below = ''; $directory !== $below; [$below, $directory] = [$directory, dirname($directory)]) {
            foreach (self::DATA as $name) {
                $data = rtrim($directory, '/') . "/$name";
                if (@is_dir($data) && ($directory === $own || !self::isShared($directory))) {
                    // The directory decides, not its socket: the jobs of a stopped node must not go to the machine's.
                    return "$data/pogod.sock";
                }
            }
        }

        return null;
    }

    private static function isShared(string $directory): bool
    {
        return (fileperms($directory) & self::SHARED) === self::SHARED;
    }
}
