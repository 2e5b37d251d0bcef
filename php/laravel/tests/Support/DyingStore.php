<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Closure;
use Error;
use Pogod\Move\Chunk;
use Pogod\Move\OtherQueue;
use Pogod\Move\Token;

/** A real store, before or after one of whose changes the mover dies. It catches no Error, so it cannot tidy up. */
final class DyingStore implements OtherQueue
{
    public function __construct(private readonly OtherQueue $real, private int $momentsLeft)
    {
    }

    public function place(): string
    {
        return $this->real->place();
    }

    public function queues(): array
    {
        return $this->real->queues();
    }

    public function obstacle(string $queue): ?string
    {
        return $this->real->obstacle($queue);
    }

    public function countWaiting(string $queue): int
    {
        return $this->real->countWaiting($queue);
    }

    public function countRunning(string $queue): int
    {
        return $this->real->countRunning($queue);
    }

    public function countOverdue(string $queue): int
    {
        return $this->real->countOverdue($queue);
    }

    public function releaseOverdue(string $queue): void
    {
        $this->change(__FUNCTION__, func_get_args());
    }

    public function peek(string $queue): iterable
    {
        return $this->real->peek($queue);
    }

    public function parked(string $queue): ?Chunk
    {
        return $this->real->parked($queue);
    }

    public function park(string $queue, Token $token, int $mostJobs): ?Chunk
    {
        return $this->change(__FUNCTION__, func_get_args());
    }

    public function finish(string $queue, Chunk $chunk, array $aside): void
    {
        $this->change(__FUNCTION__, func_get_args());
    }

    public function putBack(string $queue): void
    {
        $this->change(__FUNCTION__, func_get_args());
    }

    public function write(string $queue, array $jobs, string $receipt, Closure $check): void
    {
        $this->change(__FUNCTION__, func_get_args());
    }

    public function receipt(string $queue): ?string
    {
        return $this->real->receipt($queue);
    }

    public function forgetReceipt(string $queue): void
    {
        $this->change(__FUNCTION__, func_get_args());
    }

    private function change(string $method, array $arguments): mixed
    {
        $this->momentsLeft-- > 0 || throw new Error('killed');
        $result = $this->real->$method(...$arguments);
        $this->momentsLeft-- > 0 || throw new Error('killed');

        return $result;
    }
}
