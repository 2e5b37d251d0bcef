<?php

declare(strict_types=1);

namespace Pogod\Check;

/**
 * The files that a probe and its caller write for each other, where the application keeps its uploads. They have no
 * directory of their own, so that the caller can also delete the file of another user.
 *
 * @internal
 */
final class PrivateFiles
{
    private const PREFIX = '.pogod-check-';
    private const CONTENT = "pogod:check has written this file. You may delete it.\n";

    /** @param bool $areShared whether the application needs them on other machines too */
    public function __construct(
        public readonly string $directory,
        public readonly bool $areShared,
        private readonly int $mode = 0600,
    ) {
    }

    public function write(string $name): bool
    {
        $isWritten = @file_put_contents($this->path($name), self::CONTENT) !== false;
        @chmod($this->path($name), $this->mode);

        return $isWritten;
    }

    /** False also if this user cannot look into the directory. */
    public function has(string $name): bool
    {
        return @file_exists($this->path($name));
    }

    public function canRead(string $name): bool
    {
        return @file_get_contents($this->path($name)) === self::CONTENT;
    }

    public function delete(string $name): void
    {
        @unlink($this->path($name));
    }

    /** Deletes the files of checks that were killed. */
    public function sweep(): void
    {
        foreach (glob(addcslashes($this->path(''), '\\*?[') . '*') ?: [] as $file) {
            if (@filemtime($file) < time() - Probe::LONGEST_WAIT) {
                @unlink($file);
            }
        }
    }

    private function path(string $name): string
    {
        return "$this->directory/" . self::PREFIX . basename($name);
    }
}
