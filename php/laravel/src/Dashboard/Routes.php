<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Routing\Route;
use Illuminate\Routing\Router;

/**
 * Puts the node's dashboard into the application, as services.pogod.dashboard says.
 *
 * @internal
 */
final class Routes
{
    public const DEFAULTS = ['enabled' => true, 'path' => 'pogod', 'domain' => null, 'middleware' => ['web']];

    public static function register(Router $router): void
    {
        $config = config('services.pogod.dashboard');
        if (!$config['enabled']) {
            return;
        }

        $group = array_filter(['prefix' => self::path(), 'domain' => $config['domain']], filled(...));
        $guards = [...(array) $config['middleware'], Authorize::class];

        $router->group($group, function (Router $router) use ($guards): void {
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

    /** Without slashes at its ends. Empty if the dashboard has a domain to itself. */
    public static function path(): string
    {
        return trim((string) config('services.pogod.dashboard.path'), '/');
    }
}
