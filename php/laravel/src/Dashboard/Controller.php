<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Illuminate\Http\Request;
use Pogod\Dashboard\Paths;
use Pogod\Dashboard\Refusal;
use Pogod\Dashboard\Relay;
use Pogod\Laravel\Node;
use Symfony\Component\HttpFoundation\Response;

/**
 * Answers the dashboard's routes.
 *
 * @internal
 */
final class Controller
{
    public function page(Request $request): Response
    {
        return self::ask(self::visitor($request), fn (Relay $node) => $node->page());
    }

    public function asset(Request $request): Response
    {
        $anybody = new Visitor(Visitor::READ, 'anybody');

        return self::ask($anybody, fn (Relay $node) => $node->asset(Routes::rest($request)));
    }

    public function api(Request $request): Response
    {
        if ($request->hasSession()) {
            // @mago-expect analysis:non-existent-method Laravel's Store has it
            $request->session()->reflash(); // it is meant for the visitor's next page
        }

        $path = Routes::rest($request);
        $method = $request->isMethod('HEAD') ? 'GET' : $request->getMethod();

        return match (true) {
            $method === 'GET' && $path === ['session'] => self::session($request),
            $method === 'GET' && $path === ['batches'] => self::json(Batches::page($request)),
            $method === 'POST' && Paths::is('batches/NAME/cancel', $path) =>
                self::json(Batches::cancel($path[1], self::visitor($request))),
            default => self::ask(self::visitor($request), fn (Relay $node) => $node->passOn($path)),
        };
    }

    private static function session(Request $request): Response
    {
        return self::ask(self::visitor($request), fn (Relay $node) => $node->session([
            'csrf_token' => $request->hasSession() ? $request->session()->token() : null,
            'application' => ['name' => (string) config('app.name'), 'url' => url('/')],
            'batches' => Batches::exist(),
        ]));
    }

    /** @param Closure(Relay): Response $question for the node. A refusal ends the request. */
    private static function ask(Visitor $visitor, Closure $question): Response
    {
        $node = new Relay(Node::gateway()->http(Relay::SECONDS_TO_READ), request(), $visitor->role, $visitor->name);

        return Problem::unlessRefused(fn () => $question($node));
    }

    /** @param array<string, mixed> $document */
    private static function json(array $document): Response
    {
        return response()->json($document, 200, Refusal::HEADERS, JSON_INVALID_UTF8_SUBSTITUTE);
    }

    private static function visitor(Request $request): Visitor
    {
        return $request->attributes->get(Visitor::class);
    }
}
