<?php

declare(strict_types=1);

namespace App;

/** A job of the table of children. */
final class Relative
{
    public function __construct(public string $name, public string $queue = 'default', public ?int $expiry = null)
    {
    }
}
