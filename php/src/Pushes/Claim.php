<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;

/**
 * The lock by which a framework drops other dispatches of a unique job. The framework takes it at the dispatch.
 *
 * If PHP were killed while the push waits for a commit, that lock would stay, and drop jobs in favour of none. So it is
 * released for that time.
 *
 * @internal
 */
final class Claim
{
    private bool $isReleased = false;

    /** False if the dispatch has never had the lock. Then it needs none. */
    private bool $wasOwn = false;

    /**
     * @param string|null     $name    the same for dispatches that exclude each other; null: it is never dropped
     * @param Closure(): bool $release false if the lock is not this dispatch's
     * @param Closure(): bool $take    false if another has the lock
     */
    public function __construct(
        public readonly ?string $name,
        private readonly Closure $release,
        private readonly Closure $take,
    ) {
    }

    public function release(): void
    {
        if (($this->release)()) {
            $this->wasOwn = true;
        }
        $this->isReleased = true;
    }

    /** False: another dispatch has taken the lock meanwhile, so this one is a duplicate. */
    public function takeAgain(): bool
    {
        if ($this->isReleased && $this->wasOwn && !($this->take)()) {
            return $this->name === null;
        }
        $this->isReleased = false;

        return true;
    }

    /** Ask after release(). */
    public function excludes(self $other): bool
    {
        return $this !== $other && $this->name !== null && $this->name === $other->name
            && $this->wasOwn && $other->wasOwn;
    }
}
