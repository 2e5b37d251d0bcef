<?php

declare(strict_types=1);

namespace App;

final class AskForReview extends Step
{
    public function __construct(int $order)
    {
        parent::__construct("review of $order");
    }
}
