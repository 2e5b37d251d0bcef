<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Support\Str;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;

/**
 * Calls the pogo_lock and pogo_kv functions, or the client's methods in their place.
 *
 * @internal
 */
final class Call
{
    /** The condition does not hold: the lock is held, the key has no value, and so on. */
    private const UNMET = 7;

    private const MOST_SECONDS = 10 * 365 * 86400;

    /**
     * Returns the answer, whose "ok" says whether the condition held. Every failure is thrown: taken for "held" or
     * "missing", it would drop a unique job.
     *
     * @param string $what      completes "pogod could not ... [the first argument]"
     * @param string $function  without "pogo_"
     *
     * @return array<string, mixed>
     */
    public static function make(string $what, string $function, mixed ...$arguments): array
    {
        $answer = json_decode(self::send($function, ...$arguments), true, flags: JSON_THROW_ON_ERROR);
        if (!$answer['ok'] && $answer['code'] !== self::UNMET) {
            throw new PogodException("pogod could not $what [$arguments[0]]: {$answer['message']}", $answer['code']);
        }

        return $answer;
    }

    /**
     * Returns the answer as it comes, also that of a failure.
     *
     * @param string $function  without "pogo_"
     */
    public static function send(string $function, mixed ...$arguments): string
    {
        $client = WithoutExtension::clientFor("pogo_$function");
        $call = $client ? [$client, Str::camel($function)] : "pogo_$function";

        return $call(...$arguments);
    }

    /** Brings a time to live into pogod's range. As with Redis's locks, 0 or less means for ever. */
    public static function seconds(mixed $seconds): float
    {
        return max(0.0, min((float) $seconds, self::MOST_SECONDS));
    }
}
