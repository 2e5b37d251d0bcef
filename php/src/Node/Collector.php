<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * Holds the pushes of a step. The extension does that, so it also gets those of code that knows nothing of steps.
 * Without the extension, Collection does it.
 *
 * @internal
 */
final class Collector
{
    private static ?self $current = null;

    /** @var list<array<string, mixed>> */
    private array $pushes = [];

    /** @var array<string, list<int>> when this package has made each push, by its fingerprint */
    private array $times = [];

    /** If $work throws, its pushes are dropped. */
    public static function of(callable $work): self
    {
        $outer = self::$current;
        $collector = new self();
        self::$current = $collector;
        try {
            $collector->pushes = function_exists('pogo_queue_collect')
                ? pogo_queue_collect($work)
                : Collection::collect($work);
        } finally {
            self::$current = $outer;
        }

        return $collector;
    }

    /** Whether a step would get a push that is made now. */
    public static function isActive(): bool
    {
        return function_exists('pogo_queue_collecting') ? pogo_queue_collecting() : Collection::current() !== null;
    }

    /** Calls $work, whose pushes belong to no step, and returns its result. */
    public static function bypass(callable $work): mixed
    {
        return function_exists('pogo_queue_uncollected') ? pogo_queue_uncollected($work) : Collection::bypass($work);
    }

    /** @param list<mixed> $arguments of a Driver's call */
    public static function noteCall(string $name, array $arguments): void
    {
        if (self::$current === null || !self::isActive()) {
            return;
        }

        $pushes = match ($name) {
            'queue_push_with' => [['queue' => $arguments[0], 'payload' => $arguments[1]]],
            'queue_push_many' => [['queue' => $arguments[0], 'payloads' => array_values($arguments[1])]],
            'queue_push_each' => array_filter($arguments[0], is_array(...)),
            default => [],
        };
        foreach ($pushes as $push) {
            self::$current->times[self::fingerprint($push)][] = hrtime(true);
        }
    }

    /** @return list<array<string, mixed>> as Lease::keepStep() is to get them now */
    public function pushes(): array
    {
        $now = hrtime(true);
        $times = $this->times;
        $pushes = $this->pushes;
        foreach ($pushes as $i => $push) {
            $fingerprint = self::fingerprint($push);
            $madeAt = empty($times[$fingerprint]) ? $now : array_shift($times[$fingerprint]);
            if (is_array($push['options'] ?? null)) {
                $pushes[$i]['options'] = Delay::shorten($push['options'], ($now - $madeAt) / 1e9);
            }
        }

        return $pushes;
    }

    /** @return array<int, array<string, mixed>> the pushes with a unique key, by their places among all jobs */
    public function keyed(): array
    {
        $keyed = [];
        $place = 0;
        foreach ($this->pushes as $push) {
            if (isset($push['options']['unique_key'], $push['payload'])) {
                $keyed[$place] = $push;
            }
            $place += isset($push['payloads']) ? count($push['payloads']) : 1;
        }

        return $keyed;
    }

    /** @param array<string, mixed> $push it has not been checked */
    private static function fingerprint(array $push): string
    {
        $parts = [$push['queue'] ?? null, $push['payload'] ?? $push['payloads'][0] ?? null];

        return hash('xxh128', implode(' ', array_filter($parts, is_string(...))));
    }
}
