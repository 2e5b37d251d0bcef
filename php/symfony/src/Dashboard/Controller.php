<?php

declare(strict_types=1);

namespace Pogod\Symfony\Dashboard;

use Pogod\Client;
use Pogod\Dashboard\Guard;
use Pogod\Dashboard\Refusal;
use Pogod\Dashboard\Relay;
use Pogod\Http\Api;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpFoundation\Response;

/**
 * Answers the dashboard's routes. It relies on no access_control of the application.
 *
 * @internal
 */
final class Controller
{
    public function __construct(
        private readonly Visitors $visitors,
        private readonly Sessions $sessions,
        private readonly ?string $host,
        private readonly Client $client,
    ) {
    }

    public function page(Request $request): Response
    {
        try {
            return $this->admit($request)->page();
        } catch (Refusal $refusal) {
            return $refusal->asText();
        }
    }

    /** @param list<string> $file */
    public function asset(Request $request, array $file): Response
    {
        try {
            return (new Relay($this->node(), $request))->asset($file);
        } catch (Refusal $refusal) {
            return $refusal->asText();
        }
    }

    /** @param list<string> $segments */
    public function api(Request $request, array $segments): Response
    {
        try {
            $relay = $this->admit($request);
            $this->sessions->release($request); // the visitor's other pages are not to wait for the node

            return $segments !== ['session'] ? $relay->passOn($segments) : $relay->session([
                'csrf_token' => $this->sessions->csrfToken($request),
                'application' => ['name' => $request->getHost(), 'url' => $request->getUriForPath('/')],
            ]);
        } catch (Refusal $refusal) {
            return $refusal->asProblem();
        }
    }

    private function admit(Request $request): Relay
    {
        $guard = new Guard($request, $this->host ? [strtolower($this->host)] : []);
        $role = $this->visitors->role($guard);
        $guard->checkRequest();

        if (!$request->isMethodSafe()) {
            if ($role !== 'operate') {
                throw new Refusal(403, 'You may only read. Changes need the role ROLE_POGOD_OPERATE.');
            }
            $guard->checkToken($this->sessions->csrfToken($request));
        }

        return new Relay($this->node(), $request, $role, $this->visitors->name($request));
    }

    private function node(): Api
    {
        return $this->client->node()->http(Relay::SECONDS_TO_READ);
    }
}
