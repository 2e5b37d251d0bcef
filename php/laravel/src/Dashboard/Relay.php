<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Pogod\Http\Api;
use Pogod\Http\Lost;
use Pogod\Http\Unsent;
use Pogod\Laravel\WithoutExtension;
use Symfony\Component\HttpFoundation\Response;

/**
 * Asks the node on behalf of a visitor. None of the visitor's headers goes along.
 *
 * @internal
 */
final class Relay
{
    /** A read that takes longer holds a PHP process for nothing: the page asks again. */
    private const SECONDS_TO_READ = 10;
    private const SECONDS_TO_CHANGE = 30;

    /** The node's headers that the browser gets. */
    private const KEPT = 'content-type|content-security-policy|cache-control|retry-after|referrer-policy'
        . '|permissions-policy|x-content-type-options|x-frame-options|cross-origin-(?:resource|opener)-policy';

    private readonly Api $api;

    public function __construct(private readonly Visitor $visitor)
    {
        $this->api = WithoutExtension::api(self::SECONDS_TO_READ);
    }

    /**
     * Ends the request if the node does not answer, or does not let the application in.
     *
     * @param list<string> $segments of the path, decoded
     * @param string       $query    as the browser has sent it
     */
    public function ask(string $method, array $segments, string $query = '', string $body = ''): Response
    {
        $headers = "Pogod-Role: {$this->visitor->role}\r\nPogod-User: " . rawurlencode($this->visitor->name) . "\r\n";
        $seconds = $method === 'GET' ? self::SECONDS_TO_READ : self::SECONDS_TO_CHANGE;

        try {
            [$address, $target] = [$this->api->address(), self::target($segments, $query)];
            [$status, $text, $head] = $this->api->send($address, $method, $target, $body, $headers, $seconds);
        } catch (Unsent $e) {
            Problem::raise(502, "pogod does not answer: {$e->getMessage()}. Does `pogod serve` run?");
        } catch (Lost $e) {
            $advice = $method === 'GET' ? 'Try again.' : 'The change may be done: look before you try again.';
            Problem::raise(504, "pogod does not answer: {$e->getMessage()}. $advice");
        }

        if ($status === 401) {
            Problem::raise(502, 'pogod does not let the application in. Check POGOD_TOKEN against its [admin] tokens.');
        }

        preg_match_all('/^(' . self::KEPT . '):[ \t]*([^\r\n]*)/mi', $head, $kept);
        $response = new Response($text, $status, array_combine($kept[1], $kept[2]));
        if (!request()->isSecure()) {
            $response->headers->remove('Cross-Origin-Opener-Policy'); // browsers report it as an error there
        }

        return $response;
    }

    /** @param list<string> $segments */
    private static function target(array $segments, string $query): string
    {
        $encode = fn (string $part): string => trim($part, '.') === '' ? Api::segment($part) : rawurlencode($part);
        $query = preg_replace_callback('/[^!-~]|#/', fn (array $byte): string => rawurlencode($byte[0]), $query);

        return '/' . implode('/', array_map($encode, $segments)) . ($query === '' ? '' : "?$query");
    }
}
