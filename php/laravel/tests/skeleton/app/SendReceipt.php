<?php

declare(strict_types=1);

namespace App;

final class SendReceipt extends Step
{
    public function __construct(string $charge)
    {
        parent::__construct("receipt for $charge");
    }
}
