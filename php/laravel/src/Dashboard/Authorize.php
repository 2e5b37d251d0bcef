<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Illuminate\Http\Request;
use Pogod\Dashboard\Guard;
use Symfony\Component\HttpFoundation\Response;

/**
 * Asks the gates, and refuses forged requests. It relies on no middleware of the application, which may have left out
 * the check of CSRF tokens, or exempted this path.
 *
 * @internal
 */
final class Authorize
{
    public const EXPIRED = 'The session has expired. Load the page again.';

    /** Leaves the Visitor in the request's attributes. */
    public function handle(Request $request, Closure $next): Response
    {
        $visitor = Visitor::admit($request);
        $request->attributes->set(Visitor::class, $visitor);

        Problem::unlessRefused(self::guard($request)->checkRequest(...));
        if (!$request->isMethodSafe()) {
            self::checkChange($request, $visitor);
        }

        return $next($request);
    }

    public static function guard(Request $request): Guard
    {
        $named = [parse_url((string) config('app.url'), PHP_URL_HOST), config('services.pogod.dashboard.domain')];

        return new Guard($request, array_values(array_filter($named)));
    }

    private static function checkChange(Request $request, Visitor $visitor): void
    {
        // The node checks the role too, but its refusal does not name the gate.
        if ($visitor->role !== Visitor::OPERATE) {
            Problem::raise(403, 'You may only read. Changes need the gate operatePogod.');
        }
        if (!$request->hasSession()) {
            Problem::raise(403, "Changes need a session. Add 'web' to services.pogod.dashboard.middleware.");
        }

        Problem::unlessRefused(fn () => self::guard($request)->checkToken((string) $request->session()->token()));
    }
}
