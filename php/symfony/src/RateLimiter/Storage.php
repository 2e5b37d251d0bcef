<?php

declare(strict_types=1);

namespace Pogod\Symfony\RateLimiter;

use Pogod\Symfony\Lock\Folder;
use Symfony\Component\RateLimiter\LimiterStateInterface;
use Symfony\Component\RateLimiter\Policy\SlidingWindow;
use Symfony\Component\RateLimiter\Policy\TokenBucket;
use Symfony\Component\RateLimiter\Policy\Window;
use Symfony\Component\RateLimiter\Storage\StorageInterface;

/**
 * The service pogod.rate_limiter. It throws if the node fails, for an empty state would let every hit pass.
 *
 * @internal
 */
final class Storage implements StorageInterface
{
    private const STATES = [SlidingWindow::class, TokenBucket::class, Window::class];

    public function __construct(private readonly Folder $folder)
    {
    }

    public function save(LimiterStateInterface $limiterState): void
    {
        // Symfony rounds down, and to pogod 0 means for ever.
        $left = $limiterState->getExpirationTime();
        $seconds = $left === null ? 0.0 : Folder::seconds(max(0, $left) + 1);

        $this->folder->call('kvSet', $limiterState->getId(), base64_encode(serialize($limiterState)), $seconds);
    }

    public function fetch(string $limiterStateId): ?LimiterStateInterface
    {
        $answer = $this->folder->call('kvGet', $limiterStateId);

        return $answer['ok'] ? unserialize(base64_decode($answer['value']), ['allowed_classes' => self::STATES]) : null;
    }

    public function delete(string $limiterStateId): void
    {
        $this->folder->call('kvDelete', $limiterStateId);
    }
}
