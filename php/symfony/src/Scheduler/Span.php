<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use Psr\Clock\ClockInterface;

/**
 * The time for which a run handles messages. It has no end until the node asks for one, or the process has leaked.
 *
 * @internal
 */
final class Span
{
    /** By how many bytes the process may grow. PHP's command line usually has no memory_limit. */
    private const MOST_GROWTH = 256 << 20;

    private readonly int $mostMemory;
    private ?DateTimeImmutable $end = null;
    private bool $cutShort = false;

    /** @param int $every the seconds between two slots, which count from 1970 */
    public function __construct(private readonly ClockInterface $clock, private readonly ?Stay $stay, int $every)
    {
        $used = memory_get_usage(true);
        // @mago-expect analysis:possibly-false-argument PHP always has this setting
        $limit = ini_parse_quantity(ini_get('memory_limit'));
        $this->mostMemory = $used + min(self::MOST_GROWTH, $limit > 0 ? intdiv($limit - $used, 2) : PHP_INT_MAX);

        // A run that cannot ask would miss a reload and a pause, so it ends before the next slot.
        if ($stay === null) {
            $now = $clock->now();
            $nextSlot = (intdiv($now->getTimestamp(), $every) + 1) * $every;
            $this->end = $now->setTimestamp($nextSlot)->modify('-1 microsecond');
        }
    }

    /** Returns the time up to which messages are due. */
    public function now(): DateTimeImmutable
    {
        $now = $this->clock->now();

        return min($now, $this->end ?? $now);
    }

    /** Messages that are due later are left to the next run. */
    public function end(): ?DateTimeImmutable
    {
        return $this->end;
    }

    /** If so, even the messages that are due are left to the next run. */
    public function isCutShort(): bool
    {
        return $this->cutShort;
    }

    /** Call it between messages. The time-out runs from the last call. */
    public function renew(): void
    {
        $answer = $this->stay?->ask() ?? Stay::STAY;
        if ($answer !== Stay::STAY && $answer !== Stay::FINISH) {
            $this->cutShort = true;
        } elseif ($answer === Stay::FINISH || memory_get_usage(true) > $this->mostMemory) {
            $this->end = $this->now();
        }
    }
}
