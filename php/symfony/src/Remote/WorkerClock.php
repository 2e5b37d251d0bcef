<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Closure;
use DateTimeImmutable;
use DateTimeZone;
use ReflectionProperty;
use Symfony\Component\Clock\ClockInterface;
use Symfony\Component\Messenger\Worker;

/**
 * The clock of Messenger's worker, with another sleep. No event can shorten that, and the command takes no clock.
 *
 * @internal
 */
final class WorkerClock implements ClockInterface
{
    /** @param Closure(float): bool $wait */
    private function __construct(private readonly ClockInterface $clock, private readonly Closure $wait)
    {
    }

    /** @param Closure(float): bool $wait is false if the worker is still to sleep */
    public static function replaceSleep(Worker $worker, Closure $wait): void
    {
        $member = property_exists(Worker::class, 'clock') ? new ReflectionProperty(Worker::class, 'clock') : null;
        if ($member !== null && !$member->isReadOnly()) {
            $member->setValue($worker, new self($member->getValue($worker), $wait));
        }
    }

    public function now(): DateTimeImmutable
    {
        return $this->clock->now();
    }

    public function sleep(float|int $seconds): void
    {
        if (!($this->wait)($seconds)) {
            $this->clock->sleep($seconds);
        }
    }

    public function withTimeZone(DateTimeZone|string $timezone): static
    {
        return new self($this->clock->withTimeZone($timezone), $this->wait);
    }
}
