<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Code;
use Pogod\Node\Limits;

/**
 * The calls for locks and values.
 *
 * @internal
 */
final class Call
{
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
        return WithoutExtension::node()->ask($function, ...$arguments)
            ->expect("$what [$arguments[0]]", PogodException::class, harmless: Code::UNMET);
    }

    /** Brings a time to live into pogod's range. As with Redis's locks, 0 or less means for ever. */
    public static function seconds(mixed $seconds): float
    {
        return max(0.0, min((float) $seconds, Limits::MOST_SECONDS));
    }
}
