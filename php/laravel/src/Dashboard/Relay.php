<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Closure;
use Pogod\Dashboard\Relay as Shared;
use Pogod\Laravel\Node;
use Symfony\Component\HttpFoundation\Response;

/**
 * Asks the application's node on behalf of a visitor. A refusal ends the request.
 *
 * @internal
 */
final class Relay
{
    public function __construct(private readonly Visitor $visitor)
    {
    }

    /** @param Closure(Shared): Response $question */
    public function answer(Closure $question): Response
    {
        $api = Node::gateway()->http(Shared::SECONDS_TO_READ);
        $node = new Shared($api, request(), $this->visitor->role, $this->visitor->name);

        return Problem::unlessRefused(fn () => $question($node));
    }

    /** @param list<string> $segments of the path, decoded */
    public function ask(string $method, array $segments, string $query = '', string $body = ''): Response
    {
        return $this->answer(fn (Shared $node) => $node->ask($method, $segments, $query, $body));
    }
}
