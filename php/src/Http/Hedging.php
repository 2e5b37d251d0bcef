<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Says how long a try may be silent before another begins beside it.
 *
 * @internal
 */
final class Hedging
{
    private const LEAST_SECONDS = 1.0;

    /** That of the slowest line. A further try would take it from the others, and has its own copy in memory. */
    private const SECONDS_A_MIB = 8;

    /** @var array<string, float> the seconds of the last change of each kind: slow disks must not get each twice */
    private static array $lastTook = [];

    /** @param int $open how many earlier tries are silent. From the second on, each doubles the time. */
    public static function delay(Request $request, Address $address, int $open): float
    {
        if ($request->repeat === Repeat::Never || $address->isSocket()) {
            return INF;
        }

        $lastTook = self::$lastTook[basename($request->target)] ?? 0.0;
        $usual = min(max(self::LEAST_SECONDS, 2 * $lastTook), Request::SHORT_TRY);
        $size = strlen($request->body) / (1 << 20);
        $inHaste = $request->patience <= 0 && $open === 0 ? min($size, 1) : 0; // a visitor waits for a page
        $toCarry = $inHaste + ($size - $inHaste) * self::SECONDS_A_MIB;

        return $request->wait + ($usual + $toCarry) * 2 ** max(0, $open - 1);
    }

    public static function noteAnswer(Request $request, float $seconds): void
    {
        if ($request->method === 'POST' && $request->repeat !== Repeat::Never && $request->wait <= 0) {
            self::$lastTook[basename($request->target)] = $seconds; // such a path ends in its verb
        }
    }
}
