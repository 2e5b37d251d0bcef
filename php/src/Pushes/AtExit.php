<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;

/**
 * Acts when the variable that holds it goes. exit() runs no finally block, but it does free the variables.
 *
 * @internal
 */
final class AtExit
{
    public function __construct(private ?Closure $act)
    {
    }

    public function __destruct()
    {
        $this->act?->__invoke();
    }

    public function cancel(): void
    {
        $this->act = null;
    }
}
