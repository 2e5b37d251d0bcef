<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Closure;
use RuntimeException;
use Throwable;

/**
 * Notices when all processes of a task have ended, however they end.
 *
 * A watch is a file with a note. This process locks it, and the processes that it starts inherit the lock. So whoever
 * gets the lock knows that all of them are gone. A cleaner waits for that, and then runs the scheduler's script to
 * sweep(). pogod does not kill a cleaner with its run, and waits for it in a stop. If it dies with its machine, the
 * next run there sweeps.
 *
 * @internal
 */
final class ExitWatch
{
    /** Set in the environment of a cleaner. */
    public const CLEANER = 'POGO_CLEANUP';

    /** The folders of the two kinds of notes. An earlier release sweeps the first, and could not read the others. */
    public const OF_MUTEXES = 'pogod';
    public const OF_RUNS = 'pogod-runs';

    /** Descriptor 3 is the file. The task may have ended in order, or have nothing to undo. */
    private const CLEANER_SCRIPT = <<<'SH'
        (flock 3 || exit; exec 3<&-; test -s "$1" && exec "$2" "$3"; rm -f "$1") &
        SH;

    /** How long a file is kept that nobody locks, if its note is not written yet or cannot be undone. */
    private const KEPT_SECONDS = 86_400;

    /** @param resource $lock */
    private function __construct(public readonly string $path, private readonly mixed $lock)
    {
    }

    /** @param string $note what sweep() passes on, unless end() was called; '' for nothing */
    public static function begin(string $note = '', string $folder = self::OF_MUTEXES): self
    {
        $path = self::directory($folder) . '/' . self::prefix() . bin2hex(random_bytes(8));
        // @mago-expect analysis:unused-statement the right side is there for its effect
        is_dir(dirname($path)) || @mkdir(dirname($path), recursive: true);

        // The cleaner must not inherit a lock, or it would wait for itself.
        $first = self::lock($path, 'xe');
        fwrite($first, $note);
        self::startCleaner($path);

        return new self($path, self::lock($path, 'r'));
    }

    /** Leaves the watch to the processes that were started under it. */
    public function handOver(): void
    {
        fclose($this->lock);
    }

    /** Says that there is nothing to undo. */
    public function end(): void
    {
        @unlink($this->path);
        flock($this->lock, LOCK_UN);
        fclose($this->lock);
    }

    /**
     * @param Closure(string): ?bool $undo gets the note of each watch of this machine whose processes are gone. If it
     *                                     returns false, the next sweep tries again
     */
    public static function sweep(Closure $undo, string $folder = self::OF_MUTEXES): void
    {
        foreach (@scandir(self::directory($folder)) ?: [] as $name) {
            $path = self::directory($folder) . "/$name";
            $file = str_starts_with($name, self::prefix()) ? @fopen($path, 're') : false;
            if ($file === false || !flock($file, LOCK_EX | LOCK_NB)) {
                continue;
            }

            $note = (string) stream_get_contents($file);
            $isOver = @filemtime($path) < time() - self::KEPT_SECONDS;
            try {
                $isOver = $note === '' ? $isOver : $undo($note) !== false;
            } catch (Throwable $e) { // the next sweep tries again
                report($e);
            }
            if ($isOver) {
                @unlink($path);
            }
            fclose($file);
        }
    }

    public static function directory(string $folder): string
    {
        return storage_path("framework/cache/$folder");
    }

    /** @return resource */
    private static function lock(string $path, string $mode): mixed
    {
        $file = @fopen($path, $mode);
        if ($file === false || !flock($file, LOCK_SH)) {
            throw new RuntimeException("Cannot lock $path: a task that is cut off will keep its mutex.");
        }

        return $file;
    }

    /** Without a cleaner, as under disable_functions, the next run sweeps. */
    private static function startCleaner(string $path): void
    {
        $sweeper = [(string) getenv('PHP_BINARY'), get_included_files()[0]];
        Companion::start(self::CLEANER_SCRIPT, $path, $sweeper, [self::CLEANER => '1']);
    }

    /** Machines may share the directory, and yet not see each other's locks. */
    private static function prefix(): string
    {
        return gethostname() . '@';
    }
}
