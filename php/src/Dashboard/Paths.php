<?php

declare(strict_types=1);

namespace Pogod\Dashboard;

/**
 * Says which requests may go on to the node.
 *
 * Pushing is not among them: a worker unserializes a payload, so whoever may write one can run code. Nor are the
 * values of the store, which may be secret, and which the application unserializes too.
 *
 * @internal
 */
final class Paths
{
    /** @param list<string> $segments */
    public static function isPassedOn(string $method, array $segments): bool
    {
        return array_filter(Relayed::PATHS[$method] ?? [], fn (string $path) => self::is($path, $segments)) !== [];
    }

    /** @param list<string> $segments */
    public static function isAsset(array $segments): bool
    {
        return $segments !== [] && preg_grep('/^\w[\w.-]*$/D', $segments, PREG_GREP_INVERT) === [];
    }

    /** @param list<string> $segments */
    public static function is(string $pattern, array $segments): bool
    {
        $parts = explode('/', $pattern);

        return count($parts) === count($segments)
            && !in_array(false, array_map(self::fits(...), $parts, $segments), true);
    }

    private static function fits(string $part, string $segment): bool
    {
        return match ($part) {
            'ID' => preg_match('/^\d{1,20}-\d{1,20}$/D', $segment) === 1,
            // A proxy before the node may decode "../x", and follow it to another route.
            'NAME' => $segment !== '' && !preg_match('~(^|/)\.\./|/\.\.$~D', $segment),
            default => $segment === $part,
        };
    }
}
