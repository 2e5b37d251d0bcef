<?php

declare(strict_types=1);

namespace Pogod\Symfony\Dashboard;

use Pogod\Dashboard\Guard;
use Pogod\Dashboard\Refusal;
use Symfony\Component\DependencyInjection\ParameterBag\ParameterBagInterface;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\Security\Core\Authentication\Token\Storage\TokenStorageInterface;
use Symfony\Component\Security\Core\Authorization\AuthorizationCheckerInterface;

/**
 * Says who looks at the dashboard, and what the application's roles and voters allow them.
 *
 * @internal
 */
final class Visitors
{
    private const VIEW = 'ROLE_POGOD_VIEW';
    private const OPERATE = 'ROLE_POGOD_OPERATE';

    private const HIERARCHY = 'security.role_hierarchy.roles';
    private const LONGEST_NAME = 128;

    /** Without SecurityBundle there are no voters and no tokens. */
    public function __construct(
        private readonly ?AuthorizationCheckerInterface $voters,
        private readonly ?TokenStorageInterface $tokens,
        private readonly ParameterBagInterface $parameters,
    ) {
    }

    /**
     * @return 'read'|'operate' as the node calls it
     *
     * @throws Refusal
     */
    public function role(Guard $guard): string
    {
        return match (true) {
            $this->voters?->isGranted(self::OPERATE) => 'operate',
            $this->voters?->isGranted(self::VIEW) => 'read',
            $this->areRolesGiven() => throw new Refusal(403, 'You need the role ROLE_POGOD_VIEW. Are you signed in?'),
            $this->parameters->get('kernel.environment') === 'dev' && $guard->isAtOwnHost() => 'operate',
            default => throw new Refusal(403, 'Sign in to the application with the role ROLE_POGOD_VIEW or '
                . 'ROLE_POGOD_OPERATE. Without one the dashboard opens only in the environment dev, at localhost.'),
        };
    }

    /** For the node's log. */
    public function name(Request $request): string
    {
        $name = $this->tokens?->getToken()?->getUser()?->getUserIdentifier() ?? "guest at {$request->getClientIp()}";

        // This drops bytes that are no text, and a character that is cut in two. PHP may lack mbstring.
        // @mago-expect analysis:possibly-false-argument the flag drops what is no text
        return json_decode(json_encode(substr($name, 0, self::LONGEST_NAME), JSON_INVALID_UTF8_IGNORE));
    }

    private function areRolesGiven(): bool
    {
        $hierarchy = $this->parameters->has(self::HIERARCHY) ? $this->parameters->get(self::HIERARCHY) : [];
        // @mago-expect analysis:possibly-invalid-argument(2),possibly-null-argument(2) the parameter is an array
        $named = array_merge(array_keys($hierarchy), ...array_values($hierarchy));

        return array_intersect([self::VIEW, self::OPERATE], $named) !== [];
    }
}
