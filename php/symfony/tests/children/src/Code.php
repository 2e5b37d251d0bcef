<?php

declare(strict_types=1);

namespace App;

/** Has the code that each of its two handlers runs. */
class Code
{
    public function __construct(public string $main, public string $before = '')
    {
    }
}
