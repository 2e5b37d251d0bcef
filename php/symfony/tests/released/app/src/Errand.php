<?php

declare(strict_types=1);

namespace App;

class Errand
{
    public function __construct(public string $plan, public string $bytes = '')
    {
    }
}
