<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use SensitiveParameter;

/**
 * Numbers changing calls, so that the cluster can tell a repeat from a new call. The cluster keeps only the last
 * answer under each id. So an id makes one call at a time: a signal handler, a fiber or a forked child gets another.
 *
 * @internal
 */
final class Numbering
{
    /** @var array<int, list<self>> those that make no call now, by process id */
    private static array $idle = [];

    private int $calls = 0;

    private function __construct(private readonly string $id)
    {
    }

    /**
     * @template T
     *
     * @param Closure(string): T $call gets an id and its next number, as the header has them
     *
     * @return T
     */
    public static function next(#[SensitiveParameter] Closure $call): mixed
    {
        $pid = (int) getmypid();
        self::$idle[$pid] ??= [];
        $own = array_pop(self::$idle[$pid]) ?? new self(bin2hex(random_bytes(16)));
        $own->calls++;

        try {
            return $call("$own->id $own->calls");
        } finally {
            self::$idle[$pid][] = $own;
        }
    }
}
