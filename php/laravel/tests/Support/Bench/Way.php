<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

/** A server and a kind of worker. The value is its name in --ways. */
enum Way: string
{
    case Script = 'script';
    case Other = 'other';
    case WorkAhead = 'ahead';
    case QueueWork = 'work';
    case RedisAlways = 'redis-always';
    case Redis = 'redis';

    public function title(): string
    {
        return match ($this) {
            self::Script => 'pogod, script',
            self::Other => 'other pogod, script',
            self::WorkAhead => 'pogod, script, work_ahead',
            self::QueueWork => 'pogod, queue:work',
            self::RedisAlways => 'Redis, always',
            self::Redis => 'Redis, default',
        };
    }

    public function usesRedis(): bool
    {
        return $this === self::Redis || $this === self::RedisAlways;
    }

    public function usesScript(): bool
    {
        return !$this->usesRedis() && $this !== self::QueueWork;
    }
}
