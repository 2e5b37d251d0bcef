<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Throwable;

/**
 * A step, a sleep or a wait was called where nothing can keep it. Only other code helps, and a retry does not.
 *
 * @internal
 */
final class NotKept extends StepException
{
    /** Messenger wraps the exception of a synchronous message. */
    public static function hasCaused(?Throwable $e): bool
    {
        return $e !== null && ($e instanceof self || self::hasCaused($e->getPrevious()));
    }
}
