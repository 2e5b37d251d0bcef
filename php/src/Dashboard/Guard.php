<?php

declare(strict_types=1);

namespace Pogod\Dashboard;

use Symfony\Component\HttpFoundation\Request;

/**
 * Keeps the pages of other sites from using the dashboard through a visitor's browser.
 *
 * @internal
 */
final class Guard
{
    /** @param list<string> $hosts the application's names by its own configuration */
    public function __construct(private readonly Request $request, private readonly array $hosts = [])
    {
    }

    /** @throws Refusal */
    public function checkRequest(): void
    {
        if ($this->isScriptOfAnotherSite()) {
            throw new Refusal(403, 'Pages of other sites may not use the dashboard.');
        }
        if ($this->request->getRealMethod() !== $this->request->getMethod()) {
            throw new Refusal(400, 'The dashboard takes no _method and no X-HTTP-Method-Override.');
        }
    }

    /** @throws Refusal */
    public function checkToken(string $token): void
    {
        if ($token === '' || !hash_equals($token, (string) $this->request->headers->get('X-CSRF-TOKEN'))) {
            throw new Refusal(419, Refusal::EXPIRED);
        }
    }

    /** Another site can point its own name at this machine, and its pages then have the dashboard's origin. */
    public function isAtOwnHost(): bool
    {
        // The header too: a page can set X-Forwarded-Host, and many applications trust every proxy.
        $header = (string) parse_url("//{$this->request->headers->get('Host')}", PHP_URL_HOST);

        return $this->isOwn($this->request->getHost()) && $this->isOwn(strtolower($header));
    }

    private function isOwn(string $host): bool
    {
        return filter_var(trim($host, '[]'), FILTER_VALIDATE_IP) !== false
            || preg_match('/(^localhost|\.localhost|\.test)$/D', $host)
            || in_array($host, $this->hosts, true);
    }

    /** The application's CORS settings may let such a script read the answer. Ports often differ behind a proxy. */
    private function isScriptOfAnotherSite(): bool
    {
        $headers = $this->request->headers;
        if (!$headers->has('Origin')) {
            return false;
        }
        if ($headers->has('Sec-Fetch-Site')) {
            return $headers->get('Sec-Fetch-Site') !== 'same-origin';
        }

        $own = [$this->request->getHost(), ...$this->hosts];

        // @mago-expect analysis:possibly-null-argument has() has found the header
        return !in_array((string) parse_url($headers->get('Origin'), PHP_URL_HOST), $own, true);
    }
}
