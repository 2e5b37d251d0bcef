<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\Gate;
use Pogod\Laravel\Dashboard\Routes;
use Pogod\Laravel\Dashboard\Visitor;

/**
 * Says where the dashboard is. Who may open it is for a person to decide.
 *
 * @internal
 */
final class Dashboard
{
    public static function mention(Plan $plan): void
    {
        $config = config('services.pogod.dashboard');
        if (!$config['enabled']) {
            return;
        }

        $path = Routes::path();
        $plan->notes[] = "The dashboard is at {$config['domain']}/$path of this application.";
        if ($plan->isRemote || !PagesSetup::areServed($plan->toml)) {
            $plan->checks[] = "For the dashboard, nginx must pass all below /$path/ to PHP, even .js and .css. "
                . "On the node's machine, `pogod dashboard` opens it without nginx.";
        }
        if ($plan->isRemote) {
            $plan->checks[] = "For /$path, the POGOD_TOKEN of your pages needs the role operate, and not only app.";
        }
        if (Visitor::hasGate()) {
            return;
        }

        $plan->checks[] = Gate::has('viewHorizon')
            ? 'The gate viewHorizon does not open the dashboard. To let the same people in, add to AppServiceProvider: '
                . "Gate::define('operatePogod', fn (\$user) => Gate::forUser(\$user)->allows('viewHorizon'));"
                . ' Move viewHorizon there before you remove Horizon.'
            : 'Outside the environment local the dashboard is closed. Open it in AppServiceProvider, with viewPogod to '
                . "look, or: Gate::define('operatePogod', fn (\$user) => \$user->email === 'you@example.com');";
    }
}
