<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Scheduling\Event;
use Pogod\Scheduled\TaskRun;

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
    /** Cuts the file $2 to its end when it has grown beyond 1 MiB. It looks each second, while the lock is held. */
    private const TRIMMER_SCRIPT = <<<'SH'
        for program in flock find tail sleep; do command -v $program || exit; done
        until flock -n 3; do
            [ $? = 1 ] && sleep 1 || exit
            if [ "$(find "$2" -size +2048)" ]; then
                end=$(tail -c "$3" "$2"; echo .)
                printf %s "${end%.}" >/proc/self/fd/3
            fi
        done &
        SH;

    /** With less room, output is discarded as usual. What a task prints in a second must not fill the disk. */
    private const LEAST_FREE_BYTES = 2 << 30;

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

    /** Deletes this machine's temporary files that nobody writes to. */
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
        $from = max($size < $this->from ? 0 : $this->from, $size - TaskRun::OUTPUT_BYTES); // it may have been rotated

        return (string) @file_get_contents($this->path, offset: $from, length: TaskRun::OUTPUT_BYTES);
    }

    /** Deletes a temporary file, unless a process may still write to it. */
    public function tidy(): void
    {
        $file = str_starts_with($this->path, self::prefix()) ? @fopen($this->path, 'r+e') : false;
        if ($file === false) {
            return;
        }

        if (flock($file, LOCK_EX | LOCK_NB)) {
            @unlink($this->path);
        }
        fclose($file);
    }

    private static function temporary(): ?self
    {
        $file = new self(self::prefix() . bin2hex(random_bytes(8)));
        $directory = dirname($file->path);
        // @mago-expect analysis:unused-statement the right side is there for its effect
        is_dir($directory) || @mkdir($directory, recursive: true);
        if (!function_exists('disk_free_space') || @disk_free_space($directory) < self::LEAST_FREE_BYTES) {
            return null;
        }

        // It gets its name only once it is locked, or another run's sweep might delete it.
        $draft = "$directory/new-" . basename($file->path);
        if ($file->prepare($draft) && @rename($draft, $file->path)) {
            return $file;
        }
        @unlink($draft);

        return null;
    }

    /** Makes and locks a temporary file, and starts its trimmer. That must not inherit the lock, unlike the command. */
    private function prepare(string $draft): bool
    {
        $first = @fopen($draft, 'xe');
        $isTrimmed = $first !== false && flock($first, LOCK_SH) && @chmod($draft, 0o600)
            && Companion::start(self::TRIMMER_SCRIPT, $draft, [$this->path, (string) TaskRun::OUTPUT_BYTES]);
        $this->lock = $isTrimmed ? (@fopen($draft, 'r') ?: null) : null;

        return $this->lock !== null && flock($this->lock, LOCK_SH);
    }

    private static function prefix(): string
    {
        return ExitWatch::directory(ExitWatch::OF_RUNS) . '/output-' . gethostname() . '@';
    }
}
