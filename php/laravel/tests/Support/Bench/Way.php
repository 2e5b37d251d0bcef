<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

/** A server and a kind of worker. The value is its name in --ways. */
enum Way: string
{
    case Installed = 'installed';
    case Other = 'other';
    case WorkAhead = 'ahead';
    case Script = 'script';
    case QueueWork = 'work';
    case Remote = 'remote';
    case Supervised = 'supervised';
    case SupervisedAhead = 'supervised-ahead';
    case OtherRemote = 'other-remote';
    case RedisTcp = 'redis-tcp';
    case RedisDefaultTcp = 'redis-default-tcp';
    case RedisAlways = 'redis-always';
    case Redis = 'redis';
    case Memory = 'memory';

    public function title(): string
    {
        return match ($this) {
            self::Installed => 'pogod, as installed',
            self::Other => 'other pogod, as installed',
            self::WorkAhead => 'pogod, work_ahead on',
            self::Script => 'pogod, work_ahead off',
            self::QueueWork => 'pogod, queue:work',
            self::Remote => 'pogod, remote over TCP',
            self::Supervised => 'pogod, under pogod work',
            self::SupervisedAhead => 'pogod work, work_ahead',
            self::OtherRemote => 'other pogod, remote',
            self::RedisTcp => 'Redis, always, over TCP',
            self::RedisDefaultTcp => 'Redis, default, over TCP',
            self::RedisAlways => 'Redis, always',
            self::Redis => 'Redis, default',
            self::Memory => 'a transport in memory',
        };
    }

    public function isOther(): bool
    {
        return $this === self::Other || $this === self::OtherRemote;
    }

    public function isRemote(): bool
    {
        return $this === self::Remote || $this === self::OtherRemote || $this->isSupervised();
    }

    public function isSupervised(): bool
    {
        return $this === self::Supervised || $this === self::SupervisedAhead;
    }

    public function usesRedis(): bool
    {
        return in_array($this, [self::Redis, self::RedisAlways, self::RedisTcp, self::RedisDefaultTcp], true);
    }

    /** Its server syncs before it answers. */
    public function syncs(): bool
    {
        return $this !== self::Redis && $this !== self::RedisDefaultTcp;
    }

    /** Its workers have no pogo.so. */
    public function usesTcp(): bool
    {
        return $this->isRemote() || $this === self::RedisTcp || $this === self::RedisDefaultTcp;
    }

    public function usesScript(): bool
    {
        return !$this->usesRedis() && !$this->usesTcp() && $this !== self::QueueWork;
    }

    /** Takes the pogod.toml that an installer has written, with one worker, and returns that of this way. */
    public function configure(string $toml): string
    {
        $ahead = match ($this) {
            self::WorkAhead => 'true',
            self::Script => 'false',
            default => null,
        };

        return $ahead === null ? $toml : self::setWorkerKey($toml, 'work_ahead', $ahead);
    }

    /** Sets a key of the only [[worker]], whether the installer has written it or not. */
    public static function setWorkerKey(string $toml, string $key, string $value): string
    {
        $changed = preg_replace_callback(
            '/^\[\[worker]].*\n((?:[^[\n].*\n|\n)*)/m',
            fn (array $table) => "[[worker]]\n$key = $value\n" . preg_replace("/^$key *=.*\n/m", '', $table[1]),
            $toml,
            count: $workers,
        );
        throw_if($workers !== 1, "pogod.toml has $workers workers, and not one.");

        return $changed;
    }
}
