<?php

declare(strict_types=1);

namespace Pogod\Dashboard;

use Pogod\Http\Api;
use Pogod\Http\Lost;
use Pogod\Http\Unsent;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpFoundation\Response;
use Throwable;

/**
 * Asks the node on behalf of a visitor. None of the visitor's headers goes along. The page and its files come from
 * the node too, so they always fit its API. Each method may throw a Refusal.
 *
 * @internal
 */
final class Relay
{
    /** A read that takes longer holds a PHP process for nothing: the page asks again. */
    public const SECONDS_TO_READ = 10;
    private const SECONDS_TO_CHANGE = 30;

    /** The node's headers that the browser gets. */
    private const KEPT = 'content-type|content-security-policy|cache-control|retry-after|referrer-policy'
        . '|permissions-policy|x-content-type-options|x-frame-options|cross-origin-(?:resource|opener)-policy';

    /** The node has a lower limit, and tells of it. This one spares sending it a large body. */
    private const MOST_BODY = 64 << 10;

    /** @param string $name of the visitor, for the node's log */
    public function __construct(
        private readonly Api $api,
        private readonly Request $request,
        private readonly string $role = 'read',
        private readonly string $name = 'anybody',
    ) {
    }

    public function page(): Response
    {
        $page = self::expect($this->ask('GET', []));

        // Without a final slash, the browser looks for the files beside the page. Web servers often take the slash
        // away, so a redirect could loop.
        $segments = explode('/', explode('?', $this->request->getRequestUri())[0]);
        $name = rawurldecode(end($segments));
        if ($name !== '') {
            // Only a streamed response has no content.
            // @mago-expect analysis:possibly-false-argument,possibly-invalid-argument
            $page->setContent(str_replace('"assets/', '"' . rawurlencode($name) . '/assets/', $page->getContent()));
        }

        return $page;
    }

    /** @param list<string> $file below /assets */
    public function asset(array $file): Response
    {
        if (!Paths::isAsset($file)) {
            throw new Refusal(404, 'The dashboard has no such file.');
        }

        try {
            return $this->ask('GET', ['assets', ...$file]);
        } catch (Throwable) {
            // Anybody may ask for a file, and is not to learn where the node is.
            throw new Refusal(502, 'pogod does not answer.');
        }
    }

    /** @param array<string, mixed> $more what the application adds to the node's answer */
    public function session(array $more): Response
    {
        // @mago-expect analysis:possibly-false-argument only a streamed response has no content
        $document = $more + (array) json_decode(self::expect($this->passOn(['session']))->getContent(), true);
        $body = json_encode($document, JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);

        return new Response($body, 200, ['Content-Type' => 'application/json'] + Refusal::HEADERS);
    }

    /** @param list<string> $path below /api/v1 */
    public function passOn(array $path): Response
    {
        $method = $this->request->isMethod('HEAD') ? 'GET' : $this->request->getMethod();
        if (!Paths::isPassedOn($method, $path)) {
            throw new Refusal(404, "The application passes no such request on. Use pogod's admin endpoint.");
        }

        $body = $method === 'GET' ? '' : $this->request->getContent();
        if (strlen($body) > self::MOST_BODY) {
            throw new Refusal(413, 'The body of the request is too large.');
        }

        // The framework's own copies of the query are trimmed and sorted.
        $query = (string) $this->request->server->get('QUERY_STRING');

        return $this->ask($method, ['api', 'v1', ...$path], $query, $body);
    }

    /**
     * Refuses if the node does not answer, or does not let the application in.
     *
     * @param list<string> $segments of the path, decoded
     * @param string       $query    as the browser has sent it
     */
    public function ask(string $method, array $segments, string $query = '', string $body = ''): Response
    {
        $headers = "Pogod-Role: {$this->role}\r\nPogod-User: " . rawurlencode($this->name) . "\r\n";
        $seconds = $method === 'GET' ? self::SECONDS_TO_READ : self::SECONDS_TO_CHANGE;

        try {
            $target = self::target($segments, $query);
            [$status, $text, $head] = $this->api->relay($method, $target, $body, $headers, $seconds);
        } catch (Unsent $e) {
            throw new Refusal(502, "pogod does not answer: {$e->getMessage()}. Does `pogod serve` run?");
        } catch (Lost $e) {
            $advice = $method === 'GET' ? 'Try again.' : 'The change may be done: look before you try again.';
            throw new Refusal(504, "pogod does not answer: {$e->getMessage()}. $advice");
        }

        if ($status === 401) {
            throw new Refusal(502, 'pogod does not let the application in. '
                . 'Check POGOD_TOKEN against its [admin] tokens.');
        }

        preg_match_all('/^(' . self::KEPT . '):[ \t]*([^\r\n]*)/mi', $head, $kept);
        $response = new Response($text, $status, array_combine($kept[1], $kept[2]));
        if (!$this->request->isSecure()) {
            $response->headers->remove('Cross-Origin-Opener-Policy'); // browsers report it as an error there
        }

        return $response;
    }

    /** For what every node has. */
    private static function expect(Response $answer): Response
    {
        // @mago-expect analysis:possibly-false-argument only a streamed response has no content
        $detail = json_decode($answer->getContent(), true)['detail'] ?? 'no reason was given';

        return match ($answer->getStatusCode()) {
            200 => $answer,
            default => throw new Refusal(502, "pogod has answered {$answer->getStatusCode()}: $detail"),
        };
    }

    /** @param list<string> $segments */
    private static function target(array $segments, string $query): string
    {
        $encode = fn (string $part): string => trim($part, '.') === '' ? Api::segment($part) : rawurlencode($part);
        $query = preg_replace_callback('/[^!-~]|#/', fn (array $byte): string => rawurlencode($byte[0]), $query);

        return '/' . implode('/', array_map($encode, $segments)) . ($query === '' ? '' : "?$query");
    }
}
