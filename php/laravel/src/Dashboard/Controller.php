<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Request;
use Pogod\Dashboard\Relay as Shared;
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
        return self::relay($request)->answer(fn (Shared $node) => $node->page());
    }

    public function asset(Request $request): Response
    {
        $relay = new Relay(new Visitor(Visitor::READ, 'anybody'));

        return $relay->answer(fn (Shared $node) => $node->asset(Paths::rest($request)));
    }

    public function api(Request $request): Response
    {
        if ($request->hasSession()) {
            $request->session()->reflash(); // it is meant for the visitor's next page
        }

        $path = Paths::rest($request);
        $method = $request->isMethod('HEAD') ? 'GET' : $request->getMethod();

        return match (true) {
            $method === 'GET' && $path === ['session'] => self::session($request),
            $method === 'GET' && $path === ['batches'] => self::json(Batches::page($request)),
            $method === 'POST' && Paths::is('batches/NAME/cancel', $path) =>
                self::json(Batches::cancel($path[1], self::visitor($request))),
            default => self::relay($request)->answer(fn (Shared $node) => $node->passOn($path)),
        };
    }

    private static function session(Request $request): Response
    {
        return self::relay($request)->answer(fn (Shared $node) => $node->session([
            'csrf_token' => $request->hasSession() ? $request->session()->token() : null,
            'application' => ['name' => (string) config('app.name'), 'url' => url('/')],
            'batches' => Batches::exist(),
        ]));
    }

    private static function relay(Request $request): Relay
    {
        return new Relay(self::visitor($request));
    }

    /** @param array<string, mixed> $document */
    private static function json(array $document): Response
    {
        return response()->json($document, 200, Problem::HEADERS, JSON_INVALID_UTF8_SUBSTITUTE);
    }

    private static function visitor(Request $request): Visitor
    {
        return $request->attributes->get(Visitor::class);
    }
}
