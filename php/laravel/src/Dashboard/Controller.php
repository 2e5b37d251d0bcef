<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Request;
use Illuminate\Support\Str;
use Symfony\Component\HttpFoundation\Response;

/**
 * Answers the dashboard's routes. The page and its files come from the node, so they always fit its API.
 *
 * @internal
 */
final class Controller
{
    /** The node has a lower limit, and tells of it. This one spares sending it a large body. */
    private const MOST_BODY = 64 << 10;

    public function page(Request $request): Response
    {
        $page = self::expect((new Relay(self::visitor($request)))->ask('GET', []));

        // Without a final slash, the browser looks for the files beside the page. Web servers often take the slash
        // away, so a redirect could loop.
        $name = rawurldecode(Str::afterLast(Str::before($request->getRequestUri(), '?'), '/'));
        if ($name !== '') {
            $page->setContent(str_replace('"assets/', '"' . rawurlencode($name) . '/assets/', $page->getContent()));
        }

        return $page;
    }

    public function asset(Request $request): Response
    {
        $file = Paths::rest($request);
        if (!Paths::isAsset($file)) {
            Problem::raise(404, 'The dashboard has no such file.');
        }

        // Anybody may ask for a file, and is not to learn where the node is.
        $answer = rescue(
            fn () => (new Relay(new Visitor(Visitor::READ, 'anybody')))->ask('GET', ['assets', ...$file]),
            report: false,
        );

        return $answer ?? Problem::response(502, 'pogod does not answer.');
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
            Paths::isPassedOn($method, $path) => self::passOn($request, $method, $path),
            default => Problem::response(404, "The application passes no such request on. Use pogod's admin endpoint."),
        };
    }

    private static function session(Request $request): Response
    {
        $answer = self::expect(self::passOn($request, 'GET', ['session']));

        return self::json([
            'csrf_token' => $request->hasSession() ? $request->session()->token() : null,
            'application' => ['name' => (string) config('app.name'), 'url' => url('/')],
            'batches' => Batches::exist(),
        ] + (array) json_decode($answer->getContent(), true));
    }

    /** @param list<string> $path */
    private static function passOn(Request $request, string $method, array $path): Response
    {
        $body = $method === 'GET' ? '' : $request->getContent();
        if (strlen($body) > self::MOST_BODY) {
            Problem::raise(413, 'The body of the request is too large.');
        }

        // Laravel's own copies of the query are trimmed and sorted.
        $query = (string) $request->server->get('QUERY_STRING');

        return (new Relay(self::visitor($request)))->ask($method, ['api', 'v1', ...$path], $query, $body);
    }

    /** For what every node with a dashboard has. */
    private static function expect(Response $answer): Response
    {
        $detail = json_decode($answer->getContent(), true)['detail'] ?? 'no reason was given';

        return match ($answer->getStatusCode()) {
            200 => $answer,
            404 => Problem::raise(502, 'This pogod has no dashboard. Upgrade pogod, and restart it.'),
            default => Problem::raise(502, "pogod has answered {$answer->getStatusCode()}: $detail"),
        };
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
