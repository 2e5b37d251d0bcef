<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Tells this user's other processes when something has happened. It is an empty directory among the temporary files.
 * Unlike a file, that cannot be made through somebody's symbolic link.
 *
 * @internal
 */
final class Mark
{
    private readonly string $path;

    public function __construct(string $kind, string $subject)
    {
        $user = function_exists('posix_geteuid') ? posix_geteuid() : PHP_SAPI;
        $this->path = sys_get_temp_dir() . "/pogod-$kind-" . hash('xxh64', "$user $subject");
    }

    public function set(): void
    {
        $this->call(rmdir(...));
        $this->call(mkdir(...));
    }

    /** The Unix time at which it was set. Null: not within so many seconds. */
    public function timeWithin(int $seconds): ?int
    {
        $time = (int) $this->call(filemtime(...));

        return abs(time() - $time) < $seconds ? $time : null;
    }

    /** A mark only saves time, so the application hears of no failure. */
    private function call(callable $function): int|bool
    {
        set_error_handler(static fn (): bool => true);
        try {
            return $function($this->path);
        } finally {
            restore_error_handler();
        }
    }
}
