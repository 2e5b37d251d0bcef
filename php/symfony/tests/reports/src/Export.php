<?php

declare(strict_types=1);

namespace App;

/** Has the code that each of its two handlers runs. */
final class Export
{
    public function __construct(public string $first, public string $second = '')
    {
    }
}
