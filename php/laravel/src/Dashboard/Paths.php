<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Request;
use Illuminate\Support\Str;
use Pogod\Dashboard\Paths as Shared;

/**
 * The paths of the dashboard's routes.
 *
 * @internal
 */
final class Paths
{
    /**
     * What the route's {rest} stands for. The router has decoded the path as a whole, and lost which slashes were %2F.
     *
     * @return list<string> the segments, decoded
     */
    public static function rest(Request $request): array
    {
        $before = substr_count(Str::beforeLast($request->route()->uri(), '{rest}'), '/');

        return array_map(rawurldecode(...), array_slice(explode('/', $request->getPathInfo()), 1 + $before));
    }

    /** @param list<string> $segments */
    public static function isPassedOn(string $method, array $segments): bool
    {
        return Shared::isPassedOn($method, $segments);
    }

    /** @param list<string> $segments */
    public static function isAsset(array $segments): bool
    {
        return Shared::isAsset($segments);
    }

    /** @param list<string> $segments */
    public static function is(string $pattern, array $segments): bool
    {
        return Shared::is($pattern, $segments);
    }
}
