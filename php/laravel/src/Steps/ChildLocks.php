<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\Lock;
use Illuminate\Cache\NoLock;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Cache\Call;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Queue\ProvisionalLock;
use Pogod\Laravel\Queue\UniqueLocks;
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
    /** Those of the step that runs in this process. */
    private static ?self $current = null;

    private readonly Notes $notes;

    /** @var list<Closure> */
    private array $whenKept = [];

    /** Throws if the attempt has lost its job. Null before its first step. */
    private ?Closure $fence = null;

    /** @param string $uuid the job's, which a retry keeps */
    public function __construct(string $uuid)
    {
        $this->notes = new Notes("pogod:step-locks:$uuid:");
    }

    /** A lock of pogod's own store is noted before it is taken, so that no crash can come between the two. */
    public static function noteAhead(string $name, string $key, string $owner): void
    {
        if (self::$current && str_starts_with($name, UniqueLocks::PREFIX)) {
            self::$current->add(['name' => bin2hex($name), 'owner' => $owner, 'key' => $key]);
        }
    }

    /** For the lock of a unique job in any store. Returns the lock that is to be taken. */
    public static function beforeTaking(object $job, Lock $lock): Lock
    {
        if (!self::$current || !Destination::isPogod($job)) { // another queue gets its job at once
            return $lock;
        }

        // The running job may have this very lock. Its key keeps other jobs out, and passes to its successor.
        $running = Caller::now()->job?->payload();
        if (isset($running[Key::MEMBER]) && $running[Key::MEMBER] === Key::of($job)) {
            return new NoLock('', 0);
        }
        if ($job::class === ($running['data']['commandName'] ?? null) && self::isTaken($lock)) {
            Log::warning('A step of ' . $job::class . ' has dispatched a duplicate, which Laravel drops. '
                . 'A unique job needs a signalKey() to dispatch its successor.');
        }

        if (!$lock instanceof PogodLock) {
            self::noteHeldBy($job, $lock->owner());
        }

        return $lock;
    }

    /** @param string|null $owner null if it is not known */
    public static function noteHeldBy(object $job, ?string $owner): void
    {
        if (!self::$current) {
            return;
        }

        $name = bin2hex((fn () => $this->getKey($job))->call(app(UniqueLock::class)));
        $via = method_exists($job, 'uniqueVia') ? $job->uniqueVia() : null;
        self::$current->add(['name' => $name, 'owner' => $owner, 'store' => UniqueLocks::nameOf($via)]);
    }

    /** Calls $act when the running step is kept, or else at once. */
    public static function whenKept(Closure $act): void
    {
        if (self::$current) {
            self::$current->whenKept[] = $act;
        } else {
            $act();
        }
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
        } finally {
            $acts = $this->whenKept;
            $this->whenKept = [];
        }

        rescue($this->notes->clear(...));
        foreach ($acts as $act) {
            $act();
        }

        return $result;
    }

    /** Frees the locks of the step that is not finished, also if an earlier attempt has taken them. */
    public function freeAll(): void
    {
        array_map(self::free(...), $this->notes->all());
        $this->notes->clear();
    }

    /** @param Note $note */
    private function add(array $note): void
    {
        $this->notes->add($note);

        // The next attempt may have read the notes already. It would find the lock taken, and drop its job.
        ($this->fence)();
    }

    private static function isTaken(Lock $lock): bool
    {
        return !$lock instanceof NoLock && ProvisionalLock::holderOf($lock) !== null;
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
