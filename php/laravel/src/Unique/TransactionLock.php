<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Closure;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Cache\Names;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;
use Pogod\Node\Answer;
use Pogod\Node\Clock;

/**
 * A lock in pogod whose push waits for a transaction without an outbox. If the job does not come, only this process
 * can tell that from a long transaction. So even a page sits out a restart of the node, to end the lock. In case
 * it is cut off, it leaves a note for the next dispatch on its machine.
 *
 * @internal
 */
final class TransactionLock
{
    private const PATIENCE = 60.0;

    /** The other locks of that transaction must not each wait as long again. */
    private static float $gaveUpAt = -INF;

    private readonly float $takenAt;

    private function __construct(private readonly PogodLock $lock)
    {
        $this->takenAt = Clock::now();
    }

    /** Gives its whole life to a lock that was taken briefly. So no page waits that has begun during an outage. */
    public static function lengthen(PogodLock $lock, int $seconds): self
    {
        $own = new self($lock);
        $own->insist(static fn (): mixed => $lock->refresh($seconds));

        return $own;
    }

    public function release(): void
    {
        $this->insist($this->lock->release(...));
    }

    public function shortenTo(int $seconds): void
    {
        $this->insist(fn (): mixed => $this->lock->refresh($seconds));
    }

    /** Frees a lock whose process has found no node for that, and has left a note. False: there is no such note. */
    public static function recover(PogodLock $lock, string $holder): bool
    {
        $note = self::noteOf($holder);
        clearstatcache();
        if (!is_file($note) || time() - (int) @filemtime($note) < UniqueClaim::SECONDS_IN_DOUBT) {
            return false;
        }

        Node::store()->release($lock->key(), Names::owner($holder));
        @unlink($note);

        return true;
    }

    private function insist(Closure $call): void
    {
        $end = $this->takenAt > self::$gaveUpAt ? Clock::now() + self::PATIENCE : 0.0;
        $note = null;
        while (true) {
            try {
                $call();

                break;
            } catch (PogodException $e) {
                $note ??= $this->leaveNote(); // php-fpm may end this page at any time
                if (Clock::now() >= $end || !Answer::behind($e)->isWorthRepeating()) {
                    self::$gaveUpAt = Clock::now();

                    throw $e;
                }
            }
            usleep(250_000);
        }

        if ($note !== null) {
            @unlink($note);
        }
    }

    /** Returns its path. */
    private function leaveNote(): string
    {
        $note = self::noteOf((string) $this->lock->owner());
        if (!is_dir(dirname($note))) {
            @mkdir(dirname($note));
        }
        @touch($note);
        Log::warning('pogod does not answer, so a unique lock may stay without its job, and drop later dispatches. '
            . 'If it does, free it with `pogod lock release`.', ['lock' => $this->lock->key()]);

        return $note;
    }

    private static function noteOf(string $owner): string
    {
        return storage_path('framework/cache/pogod-lock-' . hash('xxh128', $owner));
    }
}
