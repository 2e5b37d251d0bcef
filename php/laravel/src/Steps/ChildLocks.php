<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\UniqueLock;
use Illuminate\Support\Facades\Cache;
use Pogod\Laravel\Cache\Call;
use Throwable;

/**
 * The locks of the unique jobs that a step dispatches. Laravel takes them at once, but the jobs are pushed only with
 * the step's result. A lock without its job would make the step's next run drop that job.
 *
 * So each lock is noted in pogod's store until the result is kept. If the step is cut off, the next attempt frees them.
 * In doubt a lock is freed: that may let a second job in, but loses none.
 *
 * @phpstan-type Note array{name: string, owner: ?string, store?: ?string, key?: string}
 *
 * @internal
 */
final class ChildLocks
{
    private const UNIQUE = 'laravel_unique_job:';

    /** Seconds for which a note waits for the next attempt. */
    private const REMEMBER_FOR = 30 * 86400;

    /** Those of the step that runs in this process. */
    private static ?self $current = null;

    /** The notes have this, and a number from 0 on, as their keys. */
    private readonly string $prefix;

    /** @var list<Note> */
    private array $notes = [];

    private bool $isRead = false;

    /** Throws if the attempt has lost its job. Null before its first step. */
    private ?Closure $fence = null;

    /** @param string $uuid the job's, which a retry keeps */
    public function __construct(string $uuid)
    {
        $this->prefix = "pogod:step-locks:$uuid:";
    }

    /** A lock of pogod's own store is noted before it is taken, so that no crash can come between the two. */
    public static function noteAhead(string $name, string $key, string $owner): void
    {
        if (self::$current && str_starts_with($name, self::UNIQUE)) {
            self::$current->add(['name' => bin2hex($name), 'owner' => $owner, 'key' => $key]);
        }
    }

    /** The lock of any other store shows only when its job is pushed. */
    public static function noteHeldBy(object $job): void
    {
        if (!self::$current) {
            return;
        }

        $name = bin2hex((fn () => $this->getKey($job))->call(app(UniqueLock::class)));
        if (in_array($name, array_column(self::$current->notes, 'name'), true)) {
            return;
        }

        $via = method_exists($job, 'uniqueVia') ? $job->uniqueVia() : null;
        $store = array_search($via, (fn () => $this->stores)->call(app('cache')), true) ?: null;
        self::$current->add(['name' => $name, 'owner' => ($job->uniqueLockOwner ?? '') ?: null, 'store' => $store]);
    }

    /** Calls code whose locks are not those of the step. */
    public static function without(Closure $code): void
    {
        self::with(null, $code);
    }

    /**
     * @param Closure(): string $step  does a step's work, and keeps its result
     * @param Closure(): mixed  $fence throws if the attempt has lost its job
     */
    public function around(Closure $step, Closure $fence): string
    {
        $this->fence = $fence;
        $this->freeAll();

        try {
            $result = self::with($this, $step);
        } catch (Throwable $e) {
            rescue($this->freeAll(...));

            throw $e;
        }

        rescue($this->forget(...));

        return $result;
    }

    /** Frees the locks of the step that is not finished, also if an earlier attempt has taken them. */
    public function freeAll(): void
    {
        while (!$this->isRead) {
            $note = Call::make('read the locks of a step', 'kv_get', $this->prefix . count($this->notes));
            if (isset($note['value'])) {
                $this->notes[] = json_decode($note['value'], true);
            } else {
                $this->isRead = true;
            }
        }

        array_map(self::free(...), $this->notes);
        $this->forget();
    }

    /** @param Note $note */
    private function add(array $note): void
    {
        $key = $this->prefix . count($this->notes);
        $this->notes[] = $note;

        Call::make('note the lock of a step', 'kv_set', $key, json_encode($note), self::REMEMBER_FOR);

        // The next attempt may have read the notes already. It would find the lock taken, and drop its job.
        ($this->fence)();
    }

    private function forget(): void
    {
        if ($this->notes) {
            $this->notes = [];
            Call::make('forget the locks of a step', 'kv_clear', $this->prefix);
        }
    }

    /** @param Note $note */
    private static function free(array $note): void
    {
        if (isset($note['key'])) {
            Call::make('release the lock', 'lock_release', $note['key'], $note['owner']);

            return;
        }

        $lock = Cache::store($note['store'] ?? null)->lock(hex2bin($note['name']), 0, $note['owner']);
        $note['owner'] === null ? $lock->forceRelease() : $lock->release();
    }

    private static function with(?self $locks, Closure $code): mixed
    {
        $before = self::$current;
        self::$current = $locks;
        try {
            return $code();
        } finally {
            self::$current = $before;
        }
    }
}
