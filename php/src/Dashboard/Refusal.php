<?php

declare(strict_types=1);

namespace Pogod\Dashboard;

use RuntimeException;
use Symfony\Component\HttpFoundation\Response;

/**
 * Why a request to the dashboard ends. Its code is the status.
 *
 * @internal
 */
final class Refusal extends RuntimeException
{
    public const TYPE = 'application/problem+json';

    public const HEADERS = ['Cache-Control' => 'no-store', 'X-Content-Type-Options' => 'nosniff'];

    /** With the status 419, after which the page fetches a new CSRF token. */
    public const EXPIRED = 'The session has expired. Load the page again.';

    public function __construct(int $status, string $detail)
    {
        parent::__construct($detail, $status);
    }

    /** Puts what the application itself refuses into the page's terms. A 401 would make it ask for a token. */
    public static function translate(Response $response): Response
    {
        $status = $response->getStatusCode();
        $refusal = match (true) {
            $status < 300, $response->headers->get('Content-Type') === self::TYPE => null,
            $response->headers->has('WWW-Authenticate') => null, // the browser answers it
            $status === 419 => new self(419, self::EXPIRED),
            $response->isRedirection(), in_array($status, [401, 403], true) =>
                new self(403, 'The application does not let you in. Are you signed in?'),
            default => new self($status, "The application has answered $status. Its log may say why."),
        };

        return $refusal?->asProblem() ?? $response;
    }

    /** For a browser that wants a page. */
    public function asText(): Response
    {
        $headers = ['Content-Type' => 'text/plain; charset=utf-8'] + self::HEADERS;

        return new Response("$this->message\n", $this->code, $headers);
    }

    /** As the node writes them. */
    public function asProblem(): Response
    {
        $title = Response::$statusTexts[$this->code] ?? 'Page Expired'; // 419 is in no standard
        $document = ['type' => 'about:blank', 'title' => $title, 'status' => $this->code, 'detail' => $this->message];
        $body = json_encode($document, JSON_UNESCAPED_SLASHES | JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);

        return new Response($body, $this->code, ['Content-Type' => self::TYPE] + self::HEADERS);
    }
}
