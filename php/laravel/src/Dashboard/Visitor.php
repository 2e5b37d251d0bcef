<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Http\Request;
use Illuminate\Support\Facades\Gate;

/**
 * Who looks at the dashboard, and what the application's gates allow them.
 *
 * @internal
 */
final class Visitor
{
    public const READ = 'read';
    public const OPERATE = 'operate';

    public const VIEW_GATE = 'viewPogod';
    public const OPERATE_GATE = 'operatePogod';

    private const LONGEST_NAME = 128;

    /** @param string $name for the logs */
    public function __construct(public readonly string $role, public readonly string $name)
    {
    }

    /** Ends the request if the visitor has no role. */
    public static function admit(Request $request): self
    {
        $role = self::hasGate() ? self::roleByGates() : self::roleWithoutGate($request);
        $user = $request->user();
        $name = $user ? $user->email ?? "user {$user->getAuthIdentifier()}" : "guest at {$request->ip()}";

        return new self($role, mb_strcut(mb_scrub((string) $name, 'UTF-8'), 0, self::LONGEST_NAME, 'UTF-8'));
    }

    public static function hasGate(): bool
    {
        return Gate::has(self::VIEW_GATE) || Gate::has(self::OPERATE_GATE);
    }

    private static function roleByGates(): string
    {
        return match (true) {
            Gate::allows(self::OPERATE_GATE) => self::OPERATE,
            Gate::allows(self::VIEW_GATE) => self::READ,
            default => Problem::raise(403, 'The gate viewPogod does not let you in. Are you signed in?'),
        };
    }

    private static function roleWithoutGate(Request $request): string
    {
        return app()->environment('local') && Authorize::guard($request)->isAtOwnHost()
            ? self::OPERATE
            : Problem::raise(403, 'The dashboard is closed until the application defines the gate viewPogod or '
                . 'operatePogod. Without one it opens only in the environment local, at localhost or APP_URL.');
    }
}
