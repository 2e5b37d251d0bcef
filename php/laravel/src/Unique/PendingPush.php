<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

/**
 * A file that says that the job of a lock is not stored yet. Its process holds a flock on it, so others can tell when
 * that has ended or given up. Without a directory that can be written, there is no such file.
 *
 * @internal
 */
final class PendingPush
{
    /** Each needs a descriptor, so further locks of a process get a file only when it gives them up. */
    private const MOST_OPEN = 200;

    private static int $open = 0;

    private readonly string $path;

    /** @var resource|null */
    private mixed $file = null;

    /** @param string $owner that of the lock */
    public function __construct(string $owner)
    {
        $this->path = storage_path('framework/cache/pogod-lock-' . hash('xxh128', $owner));
    }

    public function __destruct()
    {
        $this->close();
    }

    public function begin(): void
    {
        if (!is_dir(dirname($this->path))) {
            @mkdir(dirname($this->path));
        }

        $file = self::$open < self::MOST_OPEN ? @fopen($this->path, 'ce') : false;
        if ($file !== false) {
            self::$open++;
            $this->file = $file;
            if (flock($file, LOCK_EX)) {
                @fwrite($file, "\n"); // an empty file is not locked yet
            }
        }
    }

    public function abandon(): void
    {
        $this->close();
        @file_put_contents($this->path, "\n");
    }

    public function end(): void
    {
        @unlink($this->path);
        $this->close();
    }

    public function isAbandoned(): bool
    {
        $file = file_exists($this->path) ? @fopen($this->path, 'r') : false;

        return $file !== false && flock($file, LOCK_SH | LOCK_NB) && fgetc($file) !== false && file_exists($this->path);
    }

    private function close(): void
    {
        if ($this->file !== null) {
            self::$open--;
            $this->file = null;
        }
    }
}
