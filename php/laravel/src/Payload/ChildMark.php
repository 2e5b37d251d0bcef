<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use Pogod\Scopes\Scopes;

/**
 * Tells which jobs are children.
 *
 * @internal
 */
final class ChildMark
{
    /** Marks the payload of a child, for queue:retry, which may have only a row of Laravel's table. */
    public const MEMBER = 'pogodChild';

    /** Its value, with which a node below feature level 7 tells of the parent's time-out. */
    public const NOTIFY = 'notify';

    /** Whether a job that is dispatched now is a child. */
    public static function isPushing(): bool
    {
        return Scopes::step()?->kind === 'children';
    }
}
