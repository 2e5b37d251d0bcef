<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Illuminate\Http\Request;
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

        if (self::isScriptOfAnotherSite($request)) {
            Problem::raise(403, 'Pages of other sites may not use the dashboard.');
        }
        if ($request->getRealMethod() !== $request->getMethod()) {
            Problem::raise(400, 'The dashboard takes no _method and no X-HTTP-Method-Override.');
        }
        if (!$request->isMethodSafe()) {
            self::checkChange($request, $visitor);
        }

        return $next($request);
    }

    /** The application's CORS settings may let such a script read the answer. Ports often differ behind a proxy. */
    private static function isScriptOfAnotherSite(Request $request): bool
    {
        if (!$request->headers->has('Origin')) {
            return false;
        }
        if ($request->headers->has('Sec-Fetch-Site')) {
            return $request->headers->get('Sec-Fetch-Site') !== 'same-origin';
        }

        $own = [$request->getHost(), parse_url((string) config('app.url'), PHP_URL_HOST)];

        return !in_array((string) parse_url($request->headers->get('Origin'), PHP_URL_HOST), $own, true);
    }

    private static function checkChange(Request $request, Visitor $visitor): void
    {
        // The node checks the role too, but an older one does not know it.
        if ($visitor->role !== Visitor::OPERATE) {
            Problem::raise(403, 'You may only read. Changes need the gate operatePogod.');
        }
        if (!$request->hasSession()) {
            Problem::raise(403, "Changes need a session. Add 'web' to services.pogod.dashboard.middleware.");
        }

        $token = (string) $request->session()->token();
        if ($token === '' || !hash_equals($token, (string) $request->headers->get('X-CSRF-TOKEN'))) {
            Problem::raise(419, self::EXPIRED);
        }
    }
}
