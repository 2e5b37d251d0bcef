<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Scheduling\Event;
use Pogod\Scheduled\Run;

/**
 * The file in which the output of one run of a command can be read.
 *
 * That is the task's own, as with sendOutputTo(). Output that Laravel would discard goes to a temporary file instead.
 * The command's processes inherit a lock on that, so it is deleted only when none of them can write to it any more.
 *
 * @internal
 */
final class OutputFile
{
    /** Each minute, a temporary file that has grown beyond this is cut to its end. */
    private const MOST_BYTES = 1 << 20;

    /** With less room, output is discarded as usual: a write that fails might fail the task. */
    private const LEAST_FREE_BYTES = 256 << 20;

    /** @var resource|null of a temporary file */
    private mixed $lock = null;

    private bool $didAppend = false;

    /** @param int $from where the output of this run begins */
    public function __construct(public readonly string $path, public readonly int $from = 0)
    {
    }

    /** Call it right before the command starts, and restore() when Laravel has started it. */
    public static function of(Event $task): self
    {
        // Another user could not write to our file.
        $temporary = $task->output === $task->getDefaultOutput() && !$task->user ? self::temporary() : null;
        if ($temporary !== null) {
            $temporary->didAppend = (bool) $task->shouldAppendOutput;
            $task->appendOutputTo($temporary->path);

            return $temporary;
        }

        $path = (string) $task->output;
        $path = str_starts_with($path, '/') ? $path : base_path($path);
        clearstatcache();

        return new self($path, $task->shouldAppendOutput && is_file($path) ? (int) filesize($path) : 0);
    }

    /** Deletes this machine's temporary files that nobody writes to, and cuts the long ones. */
    public static function sweep(): void
    {
        $prefix = self::prefix();
        foreach (@scandir(dirname($prefix)) ?: [] as $name) {
            if (str_starts_with($name, basename($prefix))) {
                (new self(dirname($prefix) . "/$name"))->tidy();
            }
        }
    }

    /** Lets the task's callbacks and listeners see its own settings. */
    public function restore(Event $task): void
    {
        if ($this->lock !== null) {
            $task->sendOutputTo($task->getDefaultOutput(), $this->didAppend);
            fclose($this->lock);
            $this->lock = null;
        }
    }

    /** Returns the end of the output. */
    public function read(): string
    {
        clearstatcache();
        if (!is_file($this->path)) { // such as /dev/stdout
            return '';
        }

        $size = (int) @filesize($this->path);
        $from = max($size < $this->from ? 0 : $this->from, $size - Run::OUTPUT_BYTES); // it may have been rotated

        return (string) @file_get_contents($this->path, offset: $from, length: Run::OUTPUT_BYTES);
    }

    /** Deletes or cuts a temporary file. */
    public function tidy(): void
    {
        $file = str_starts_with($this->path, self::prefix()) ? @fopen($this->path, 'r+e') : false;
        if ($file === false) {
            return;
        }

        if (flock($file, LOCK_EX | LOCK_NB)) {
            @unlink($this->path);
        } elseif (fstat($file)['size'] > self::MOST_BYTES) {
            $end = $this->read();
            ftruncate($file, 0);
            @file_put_contents($this->path, $end, FILE_APPEND);
        }
        fclose($file);
    }

    private static function temporary(): ?self
    {
        $file = new self(self::prefix() . bin2hex(random_bytes(8)));
        $directory = dirname($file->path);
        is_dir($directory) || @mkdir($directory, recursive: true);
        if (!function_exists('disk_free_space') || @disk_free_space($directory) < self::LEAST_FREE_BYTES) {
            return null;
        }

        // It gets its name only once it is locked, or another run's sweep might delete it.
        $draft = "$directory/new-" . basename($file->path);
        $file->lock = @fopen($draft, 'x') ?: null;
        $isReady = $file->lock !== null && flock($file->lock, LOCK_SH) && @chmod($draft, 0o600);

        return $isReady && @rename($draft, $file->path) ? $file : null;
    }

    private static function prefix(): string
    {
        return Watch::directory(Watch::OF_RUNS) . '/output-' . gethostname() . '@';
    }
}
