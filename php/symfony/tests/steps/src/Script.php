<?php

declare(strict_types=1);

namespace App;

/** Has the code that each of its three handlers runs. */
class Script
{
    public function __construct(public string $main, public string $before = '', public string $after = '')
    {
    }
}
