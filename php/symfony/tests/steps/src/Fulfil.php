<?php

declare(strict_types=1);

namespace App;

final class Fulfil
{
    /** @param list<string> $between what happens after the charge, as Ledger::act() takes it */
    public function __construct(public int $order, public array $between = ['ok'])
    {
    }
}
