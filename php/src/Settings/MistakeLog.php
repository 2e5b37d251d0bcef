<?php

declare(strict_types=1);

namespace Pogod\Settings;

use Closure;
use Throwable;

/**
 * Logs the settings that are not understood, at most once an hour. A worker may start anew for each job, so the time
 * is kept in a file.
 *
 * @internal
 */
final class MistakeLog
{
    private const SECONDS_BETWEEN = 3600;

    /**
     * @param list<string>          $mistakes
     * @param string                $directory for the files; if it cannot be written, each call logs
     * @param Closure(string): void $log
     */
    public static function write(array $mistakes, string $directory, Closure $log): void
    {
        foreach ($mistakes as $mistake) {
            try {
                if (self::claim("$directory/pogod-setting-" . hash('xxh64', $mistake))) {
                    $log("pogod: $mistake");
                }
            } catch (Throwable) { // a broken log must not keep a worker from starting
                error_log("pogod: $mistake");
            }
        }
    }

    private static function claim(string $file): bool
    {
        clearstatcache();
        if (is_file($file) && abs(time() - (int) filemtime($file)) < self::SECONDS_BETWEEN) {
            return false;
        }

        if (!is_dir(dirname($file))) {
            @mkdir(dirname($file));
        }
        @unlink($file); // it may belong to another user
        @touch($file);

        return true;
    }
}
