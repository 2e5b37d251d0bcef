<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Exceptions\HttpResponseException;
use Symfony\Component\HttpFoundation\Response;

/**
 * A refusal: a problem document as the node writes them, or plain text for a browser that wants a page.
 *
 * @internal
 */
final class Problem
{
    public const TYPE = 'application/problem+json';

    public const HEADERS = ['Cache-Control' => 'no-store', 'X-Content-Type-Options' => 'nosniff'];

    /** Ends the request, without a report in the application's log. */
    public static function raise(int $status, string $detail): never
    {
        throw new HttpResponseException(self::response($status, $detail));
    }

    public static function response(int $status, string $detail): Response
    {
        if (!request()->expectsJson()) {
            return new Response("$detail\n", $status, ['Content-Type' => 'text/plain; charset=utf-8'] + self::HEADERS);
        }

        $title = Response::$statusTexts[$status] ?? 'Page Expired'; // 419 is Laravel's own
        $document = ['type' => 'about:blank', 'title' => $title, 'status' => $status, 'detail' => $detail];
        $body = json_encode($document, JSON_UNESCAPED_SLASHES | JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);

        return new Response($body, $status, ['Content-Type' => self::TYPE] + self::HEADERS);
    }
}
