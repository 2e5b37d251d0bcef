<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Request;
use Illuminate\Routing\Route;
use Illuminate\Routing\Router;
use Illuminate\Support\Str;
use Pogod\Settings\Parse;

/**
 * Puts the node's dashboard into the application, as services.pogod.dashboard says.
 *
 * @internal
 */
final class Routes
{
    public const DEFAULTS = [
        // A switch: the application serves the dashboard.
        'enabled' => true,
        // Its path in the application.
        'path' => 'pogod',
        // The only domain at which it is served.
        'domain' => null,
        // What runs before the gates are asked. Changes need a session, which `web` starts.
        'middleware' => ['web'],
    ];

    public static function register(Router $router): void
    {
        $config = config('services.pogod.dashboard');
        if (!Parse::isOn($config['enabled'])) {
            return;
        }

        $group = array_filter(['prefix' => self::path(), 'domain' => $config['domain']], filled(...));
        $guards = [...(array) $config['middleware'], Authorize::class];

        $router->group($group, function (Router $router) use ($guards): void {
            // @mago-expect analysis:invalid-method-access with an argument, middleware() returns the route
            $router->get('/', [Controller::class, 'page'])->middleware($guards)->name('pogod');

            // The files are the same for everybody, so they need neither a session nor the gate.
            $router->get('assets/{rest}', [Controller::class, 'asset'])->where('rest', '.+');

            $router->match(['GET', 'POST', 'DELETE'], 'api/v1/{rest}', [Controller::class, 'api'])
                ->where('rest', '.+')
                ->middleware([InBackground::class, ...$guards]);
        });
    }

    public static function has(Route $route): bool
    {
        return str_starts_with($route->getActionName(), Controller::class . '@');
    }

    /**
     * What the route's {rest} stands for. The router has decoded the path as a whole, and lost which slashes were %2F.
     *
     * @return list<string> the segments, decoded
     */
    public static function rest(Request $request): array
    {
        // @mago-expect analysis:invalid-method-access,possible-method-access-on-null the request has matched a route
        $before = substr_count(Str::beforeLast($request->route()->uri(), '{rest}'), '/');

        return array_map(rawurldecode(...), array_slice(explode('/', $request->getPathInfo()), 1 + $before));
    }

    /** Without slashes at its ends. Empty if the dashboard has a domain to itself. */
    public static function path(): string
    {
        return trim((string) config('services.pogod.dashboard.path'), '/');
    }
}
