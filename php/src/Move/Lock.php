<?php

declare(strict_types=1);

namespace Pogod\Move;

use Pogod\Answers\Code;
use Pogod\Node\Gateway;
use RuntimeException;

/**
 * Lets one mover work at a time, in the whole cluster.
 *
 * @internal
 */
final class Lock
{
    private const NAME = 'pogod:move';
    private const SECONDS = 60.0;

    /** The error for a process that does not exist. */
    private const ESRCH = 3;

    /** How often it has run out. Each time, another mover may have left something half done, in any queue. */
    public int $losses = 0;

    private readonly string $owner;

    private float $refreshedAt = 0.0;

    public function __construct(private readonly Gateway $node)
    {
        $this->owner = self::machine() . ' ' . getmypid();
    }

    public function take(): void
    {
        $holder = $this->node->lockGet(self::NAME)->fields['lock']['owner'] ?? null;
        if ($holder !== null && $this->isDead($holder)) {
            $this->node->lockRelease(self::NAME, $holder);
        }

        $answer = $this->node->lockAcquire(self::NAME, $this->owner, self::SECONDS);
        if ($answer->code === Code::UNMET) {
            throw new RuntimeException('Another pogod:move runs. If it was killed, try again in a minute.');
        }
        $answer->expect('begin the move', RuntimeException::class);
        $this->refreshedAt = microtime(true);
    }

    /** Makes sure that the lock lasts for most of a minute from now. False: it had run out, and was taken anew. */
    public function keep(): bool
    {
        $now = microtime(true);
        if ($now - $this->refreshedAt < 1) {
            return true;
        }

        $answer = $this->node->lockRefresh(self::NAME, $this->owner, self::SECONDS);
        if ($answer->code === Code::UNMET) {
            $this->losses++;
            $this->take();

            return false;
        }
        $answer->expect('go on with the move', RuntimeException::class);
        $this->refreshedAt = $now;

        return true;
    }

    /** If the node is away, the lock runs out. */
    public function release(): void
    {
        $this->node->lockRelease(self::NAME, $this->owner);
    }

    /** Only a process that shares our process ids can be looked at. */
    private function isDead(string $holder): bool
    {
        [$machine, $pid] = explode(' ', $holder) + ['', ''];
        if ($machine !== self::machine() || !function_exists('posix_kill')) {
            return false;
        }

        return $holder === $this->owner || (!posix_kill((int) $pid, 0) && posix_get_last_error() === self::ESRCH);
    }

    private static function machine(): string
    {
        return gethostname() . '/' . @readlink('/proc/self/ns/pid');
    }
}
