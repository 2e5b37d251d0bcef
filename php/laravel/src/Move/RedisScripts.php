<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

/**
 * The Lua scripts of RedisQueues. Redis runs each as one step.
 *
 * A chunk is a list: its token, and then the due time and the payload of each job. The due time of a ready job is 0.
 * The jobs that are set aside are such pairs too. A script adds before it removes, because a Redis without memory
 * refuses only the first write.
 *
 * @internal
 */
final class RedisScripts
{
    /** Names the keys of keysOf(). It comes before each script for a queue. */
    public const KEYS = "local ready, delayed, reserved, notify, chunk, aside, receipt, ticket = unpack(KEYS)\n";

    /** Returns the first key, with the prefix that the client has added. */
    public const NAME = 'return KEYS[1]';

    /** Takes and returns what the command SCAN does. */
    public const SCAN = "return redis.call('scan', unpack(ARGV))";

    /** Takes the time. */
    public const RELEASE_OVERDUE = <<<'LUA'
        for _, payload in ipairs(redis.call('zrangebyscore', reserved, '-inf', ARGV[1])) do
            redis.call('rpush', ready, payload)
            redis.call('rpush', notify, 1)
            redis.call('zrem', reserved, payload)
        end
        return 1
        LUA;

    /** Takes "ready" or "delayed", an offset, and a count. Returns payloads. */
    public const PEEK = <<<'LUA'
        local first, last = tonumber(ARGV[2]), ARGV[2] + ARGV[3] - 1
        if ARGV[1] == 'ready' then
            return redis.call('lrange', ready, first, last)
        end
        return redis.call('zrange', delayed, first, last)
        LUA;

    public const PARKED = "return redis.call('lrange', chunk, 0, -1)";

    /** Takes a token, the most jobs, and the most bytes. Returns the chunk, also one that was there. */
    public const PARK = <<<'LUA'
        local jobs, bytes = 0, 0

        local function add(payload, due)
            if not payload or jobs >= tonumber(ARGV[2]) then
                return false
            end
            bytes = bytes + #payload
            if jobs == 0 then
                redis.call('rpush', chunk, ARGV[1])
            elseif bytes > tonumber(ARGV[3]) then
                return false
            end
            redis.call('rpush', chunk, due, payload)
            jobs = jobs + 1
            return true
        end

        if redis.call('exists', chunk) == 0 then
            while add(redis.call('lindex', ready, 0), 0) do
                redis.call('lpop', ready)
                redis.call('lpop', notify)
            end
            while add(unpack(redis.call('zrange', delayed, 0, 0, 'withscores'))) do
                redis.call('zremrangebyrank', delayed, 0, 0)
            end
        end
        return redis.call('lrange', chunk, 0, -1)
        LUA;

    /** Takes a token, and the indexes of the payloads that are set aside. */
    public const FINISH = <<<'LUA'
        if redis.call('lindex', chunk, 0) == ARGV[1] then
            for i = 2, #ARGV do
                redis.call('rpush', aside, unpack(redis.call('lrange', chunk, ARGV[i] - 1, ARGV[i])))
            end
            redis.call('del', chunk)
        end
        return 1
        LUA;

    /** Takes the most jobs, and puts the last ones back. Returns 0 when none is left. */
    public const PUT_BACK = <<<'LUA'
        for _ = 1, tonumber(ARGV[1]) do
            local due, payload = unpack(redis.call('lrange', aside, -2, -1))
            if not payload then
                break
            elseif due == '0' then
                redis.call('lpush', ready, payload)
                redis.call('rpush', notify, 1)
            else
                redis.call('zadd', delayed, due, payload)
            end
            redis.call('ltrim', aside, 0, -3)
        end
        return redis.call('llen', aside)
        LUA;

    /** Takes the ticket of the next write. */
    public const ANNOUNCE = "redis.call('set', ticket, ARGV[1]) return 1";

    /** Takes a ticket, a receipt, and the due time and payload of each job. Returns the receipt that is there now. */
    public const WRITE = <<<'LUA'
        redis.call('llen', ready) -- fails for a key of another type, before anything is written
        redis.call('llen', notify)
        redis.call('zcard', delayed)

        if redis.call('get', ticket) == ARGV[1] and redis.call('setnx', receipt, ARGV[2]) == 1 then
            redis.call('del', ticket)
            for i = 3, #ARGV, 2 do
                if ARGV[i] == '0' then
                    redis.call('rpush', ready, ARGV[i + 1])
                    redis.call('rpush', notify, 1)
                else
                    redis.call('zadd', delayed, ARGV[i], ARGV[i + 1])
                end
            end
        end
        return redis.call('get', receipt) or ''
        LUA;

    /** A write that has timed out, or whose mover was killed, may still be on its way. It then finds no ticket. */
    public const RECEIPT = "redis.call('del', ticket) return redis.call('get', receipt) or ''";

    public const FORGET_RECEIPT = "return redis.call('del', receipt)";

    /**
     * All keys that a script may touch. A {tag} in the queue's name or in the prefix puts them into one hash slot.
     * The names must stay, because an earlier version may have left a move half done.
     *
     * @return list<string>
     */
    public static function keysOf(string $queue): array
    {
        return [
            "queues:$queue",
            "queues:$queue:delayed",
            "queues:$queue:reserved",
            "queues:$queue:notify",
            "pogod-move:$queue:chunk",
            "pogod-move:$queue:aside",
            "pogod-move:$queue:receipt",
            "pogod-move:$queue:ticket",
        ];
    }
}
