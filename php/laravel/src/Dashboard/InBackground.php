<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Illuminate\Http\Request;
use Illuminate\Session\Store;
use Pogod\Dashboard\Refusal;
use Symfony\Component\HttpFoundation\Response;

/**
 * Runs around the application's middleware, so that the page's calls leave the session alone and get JSON.
 *
 * Laravel writes the whole session after each request. A poll would use up the flash data of another tab, or undo what
 * a request beside it has stored, even a sign-out.
 *
 * @internal
 */
final class InBackground
{
    public function handle(Request $request, Closure $next): Response
    {
        $request->headers->set('Accept', 'application/json');
        $request->headers->set('X-Requested-With', 'XMLHttpRequest'); // Laravel then keeps the previous URL

        // The answer of "session" has a CSRF token, which must be stored.
        $mayWrite = !config('session.driver') || Routes::rest($request) === ['session'];
        $response = $mayWrite ? $next($request) : self::withoutWriting(app('session')->driver(), $request, $next);

        return Refusal::translate($response);
    }

    private static function withoutWriting(Store $session, Request $request, Closure $next): Response
    {
        $handler = $session->getHandler();
        $session->setRequestOnHandler($request);
        $session->setHandler(new ReadOnlySession($handler));
        try {
            $response = $next($request);
        } finally {
            $session->setHandler($handler); // in worker mode it serves the next request
        }

        $response->headers->remove('Set-Cookie');

        return $response;
    }
}
