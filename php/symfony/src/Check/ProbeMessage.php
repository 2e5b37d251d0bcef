<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

/**
 * The message of pogod:check.
 *
 * @internal
 */
final class ProbeMessage
{
    public function __construct(public readonly string $probe)
    {
    }
}
